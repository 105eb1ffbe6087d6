// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.html;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** The version and commit of the console, which is deployed apart from the adapter and may differ from it. */
public final class ConsoleVersion {

    private ConsoleVersion() { }

    /** Returns a text such as {@code 1.2.0 (commit 0123456789ab)}. */
    public static String text() {
        try (InputStream in = ConsoleVersion.class.getResourceAsStream("version.txt")) {
            return in == null ? "(development build)" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "(unknown version: " + e + ")";
        }
    }
}
