// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A line of third-party.txt.
 *
 * @param artifact or * for the whole group
 * @param licence  an SPDX expression, or a name followed by an address in angle brackets
 */
record Terms(String group, String artifact, String licence, String project, String notice) {
    static final Terms OWN = new Terms("io.github.backstop", "*", "Apache-2.0", "", "");

    static List<Terms> read() throws IOException {
        try (InputStream in = Terms.class.getResourceAsStream("third-party.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("#"))
                    .map(Terms::parse).toList();
        }
    }

    private static Terms parse(String line) {
        String[] fields = line.split(" \\| ", -1);
        String[] name = fields[0].split(":", 2);
        return new Terms(name[0], name[1], fields[1], fields[2], fields.length > 3 ? fields[3] : "");
    }

    /** @param otherGroup empty if the jar does not say */
    boolean cover(String otherGroup, String otherArtifact) {
        return otherGroup.isEmpty() ? artifact.equals(otherArtifact)
                : group.equals(otherGroup) && (artifact.equals("*") || artifact.equals(otherArtifact));
    }

    boolean isSpdx() {
        return !licence.endsWith(">");
    }

    List<String> spdxIds() {
        return isSpdx() ? List.of(licence.split(" (?:OR|AND|WITH) ", -1)) : List.of();
    }
}
