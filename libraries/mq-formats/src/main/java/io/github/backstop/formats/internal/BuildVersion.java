// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** The version and commit of the programs and the adapter, which all contain this library. */
public final class BuildVersion {

    private BuildVersion() { }

    /** Returns a text such as {@code 1.2.0 (commit 0123456789ab)}. */
    public static String text() {
        try (InputStream in = BuildVersion.class.getResourceAsStream("version.txt")) {
            return in == null ? "(development build)" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "(unknown version: " + e + ")";
        }
    }
}
