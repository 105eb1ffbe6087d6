// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.formats.text.InvisibleCharacters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gives roles on some ports, with lines such as {@code operator group payments: LP.PAYMENTS, LP.REFUNDS.*}. */
final class RolesFile {

    private static final int MAX_BYTES = 1024 * 1024;
    /** Names may contain spaces and colons, so only a colon before a space ends one. */
    private static final Pattern LINE = Pattern.compile("(viewer|operator)\\s++(group|user)\\s++(\\S.*?):\\s++(.+)");

    private record Grant(boolean toGroup, String name, PortRoles roles) { }

    private RolesFile() {
    }

    /** Reads the file each time, so that a change needs no restart. A broken file gives nobody a role. */
    static PortRoles rolesOf(Path file, String user, Predicate<String> isInGroup) {
        PortRoles roles = PortRoles.NONE;
        try {
            for (Grant grant : read(file)) {
                if (grant.toGroup() ? isInGroup.test(grant.name()) : grant.name().equals(user)) {
                    roles = roles.and(grant.roles());
                }
            }
        } catch (IOException broken) {
            LoginMessage.ROLES_FILE_BROKEN.log(file, broken.getMessage());
        }
        return roles;
    }

    /** Returns the groups that the file names. */
    static List<String> groups(Path file) {
        try {
            return read(file).stream().filter(Grant::toGroup).map(Grant::name).toList();
        } catch (IOException broken) {
            return List.of(); // rolesOf logs it
        }
    }

    /** Throws if the file is broken. */
    static void check(Path file) throws IOException {
        read(file);
    }

    private static List<Grant> read(Path file) throws IOException {
        List<String> lines = SettingsFile.read(file, MAX_BYTES, "#").lines().toList();
        List<Grant> grants = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = InvisibleCharacters.strip(lines.get(i));
            if (!line.isEmpty() && !line.startsWith("#")) {
                grants.add(grant(line, i + 1, InvisibleCharacters.noteOn(lines.get(i))));
            }
        }
        return grants;
    }

    private static Grant grant(String line, int number, String note) throws IOException {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IOException("line " + number + ": expected viewer or operator, group or user, a name, a colon "
                    + "and ports, as in 'operator group payments: LP.PAYMENTS, LP.REFUNDS.*'" + note);
        }
        List<String> ports = Stream.of(parts.group(4).split(",", -1)).map(InvisibleCharacters::strip).toList();
        if (ports.stream().anyMatch(port -> port.isEmpty() || !port.matches("[^*#]*\\*?"))) {
            throw new IOException("line " + number + ": separate ports with commas; a star may only end a name, "
                    + "and a comment needs a line of its own" + note);
        }
        return new Grant(parts.group(2).equals("group"), InvisibleCharacters.strip(parts.group(3)),
                PortRoles.of(parts.group(1).equals("operator"), ports));
    }
}
