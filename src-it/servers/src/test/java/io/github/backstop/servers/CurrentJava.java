// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;

/** The JDK of all servers but Payara 6 and WildFly 26. Those two get the tests' own, which is 17. */
public final class CurrentJava {
    static final Path HOME = Path.of(System.getProperty("servers.jdk25"));
    public static final Map<String, String> ENVIRONMENT = Map.of("JAVA_HOME", HOME.toString());

    private CurrentJava() { }

    public static Path java() {
        return HOME.resolve("bin/java");
    }

    static void assertRuns(ServerProcess server) {
        assertThat(Path.of(server.java().info().command().orElseThrow())).as("the server's Java").startsWith(HOME);
    }
}
