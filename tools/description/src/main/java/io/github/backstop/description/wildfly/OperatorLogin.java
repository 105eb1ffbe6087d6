// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.RefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Writes the console's user into WildFly's realm. add-user.sh would show the password in the process list. */
final class OperatorLogin {
    private static final String ENTRY = "operator=";
    private static final String USERS = "application-users.properties";
    private static final String ROLES = "application-roles.properties";

    private OperatorLogin() { }

    /** Refuses to replace the password of a user that may be another application's. */
    static void check(Path configurations, String password) throws IOException, RefusedException {
        boolean hasAnother = lines(configurations.resolve(USERS)).stream()
                .anyMatch(line -> line.startsWith(ENTRY) && !line.strip().equals(login(password)));
        boolean isBackstops = lines(configurations.resolve(ROLES)).stream()
                .anyMatch(line -> line.startsWith(ENTRY) && line.contains("backstop-"));
        if (hasAnother && !isBackstops) {
            throw new RefusedException("WildFly has a user operator without a role of Backstop's, so install does not "
                    + "replace its password. Leave out operatorPassword and log in with --user, or give that user the "
                    + "role backstop-operator in " + ROLES + ".");
        }
    }

    private static String login(String password) {
        return ENTRY + md5("operator:ApplicationRealm:" + password);
    }

    /** An operator that has roles already keeps them. */
    static void store(Path configurations, String password) throws IOException {
        Path users = configurations.resolve(USERS);
        List<String> logins = lines(users);
        logins.removeIf(line -> line.startsWith(ENTRY));
        logins.add(login(password));
        write(users, logins);

        Path roles = configurations.resolve(ROLES);
        List<String> groups = lines(roles);
        if (groups.stream().noneMatch(line -> line.startsWith(ENTRY))) {
            groups.add(ENTRY + "backstop-operator");
            write(roles, groups);
        }
    }

    /** This encoding keeps the other lines byte for byte. */
    private static List<String> lines(Path file) throws IOException {
        return new ArrayList<>(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
    }

    private static void write(Path file, List<String> lines) throws IOException {
        PrivateFiles.write(file, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String md5(String text) {
        try {
            return HexFormat.of().formatHex(
                    MessageDigest.getInstance("MD5").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("WildFly's realm needs MD5, which this Java lacks", e);
        }
    }
}
