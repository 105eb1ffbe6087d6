// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/** Payara 7 as Micro, in which form Maven Central has it. */
final class Payara7 {
    private static final int OLDEST_JAVA = 21;

    private Payara7() { }

    static Path jar() {
        return Site.server("payara7-micro.jar");
    }

    /** The tests themselves may run on JDK 17. */
    static Path java() {
        String home = Runtime.version().feature() >= OLDEST_JAVA ? System.getProperty("java.home")
                : System.getenv("JAVA25_HOME");
        assertThat(home).as("Payara 7 needs JDK 21 or later: set JAVA25_HOME").isNotNull();
        return Path.of(home, "bin", "java");
    }
}
