// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.cyclonedx.model.Bom;

/** The list of third-party libraries, their licences' texts, and the notices that their jars carry. */
final class Licences {
    private static final String HEADING = """
            # Third-party libraries

            Backstop is under the Apache License 2.0. These libraries come with it, each under its own licence.
            `licenses` has the text of each licence that has an SPDX name, and each library's own notices.
            `{sbom}` says which archives contain a library. The sources are at the projects' addresses.

            | Library | Version | Licence | Project |
            |---|---|---|---|
            """;

    private static final String IBM_NOTE = " (IBM's jar and POM hold neither this text nor notices: read it there)";

    private Licences() { }

    /** Returns the files by their names in the distribution. */
    static Map<String, byte[]> files(List<Part> parts, String listName, String sbomName) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        StringBuilder list = new StringBuilder(HEADING.replace("{sbom}", sbomName));
        for (Part part : parts) {
            Terms terms = part.terms();
            String directory = "licenses/" + part.artifact() + "-" + part.version() + "/";
            if (!part.isOwn() || !part.shaded().isEmpty()) {
                part.notices().forEach((name, text) -> files.put(directory + name, text));
            }
            if (!terms.notice().isEmpty()) {
                files.put(directory + "COPYRIGHT", (terms.notice() + "\n").getBytes(StandardCharsets.UTF_8));
            }
            if (!part.isOwn()) {
                list.append("| %s:%s | %s | %s | <%s> |".formatted(terms.group(), part.artifact(), part.version(),
                        licence(part), terms.project())).append('\n');
            }
            for (String id : terms.spdxIds()) {
                files.put("licenses/" + id + ".txt", text(id));
            }
        }
        files.put(listName, list.toString().getBytes(StandardCharsets.UTF_8));
        return files;
    }

    private static String licence(Part part) {
        Terms terms = part.terms();
        return terms.licence() + (terms.group().equals("com.ibm.mq") && part.notices().isEmpty() ? IBM_NOTE : "");
    }

    /** CycloneDX's library carries SPDX's texts. */
    private static byte[] text(String id) throws IOException {
        try (InputStream in = Bom.class.getResourceAsStream("/licenses/" + id + ".txt")) {
            if (in == null) {
                throw new IOException(id + " in third-party.txt is not an SPDX identifier");
            }
            return in.readAllBytes();
        }
    }
}
