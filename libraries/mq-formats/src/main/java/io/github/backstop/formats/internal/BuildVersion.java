// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** The version and commit of the programs and the adapter, which all contain this library. */
public final class BuildVersion {
    /** The jars of the adapter and the command have it. In this one, each commit would have all libraries compiled. */
    private static final String WITH_COMMIT = "/io/github/backstop/build.txt";

    private BuildVersion() { }

    /** Returns a text such as {@code 1.2.0 (commit 0123456789ab)}, or in a library on its own {@code 1.2.0}. */
    public static String text() {
        String file = BuildVersion.class.getResource(WITH_COMMIT) == null ? "version.txt" : WITH_COMMIT;
        try (InputStream in = BuildVersion.class.getResourceAsStream(file)) {
            return in == null ? "(development build)" : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return "(unknown version: " + e + ")";
        }
    }
}
