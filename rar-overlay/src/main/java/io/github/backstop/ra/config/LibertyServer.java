// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

/** Detects Open Liberty, where a bean's {@code destination} names an administered object. */
public final class LibertyServer {
    private LibertyServer() { }

    public static boolean isHost() {
        return System.getProperty("wlp.install.dir") != null;
    }
}
