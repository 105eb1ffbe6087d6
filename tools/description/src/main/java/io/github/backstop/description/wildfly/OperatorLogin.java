// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import io.github.backstop.description.server.PrivateFiles;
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

    private OperatorLogin() { }

    /** An operator that has roles already keeps them. */
    static void store(Path configurations, String password) throws IOException {
        Path users = configurations.resolve("application-users.properties");
        List<String> logins = lines(users);
        logins.removeIf(line -> line.startsWith(ENTRY));
        logins.add(ENTRY + md5("operator:ApplicationRealm:" + password));
        write(users, logins);

        Path roles = configurations.resolve("application-roles.properties");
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
