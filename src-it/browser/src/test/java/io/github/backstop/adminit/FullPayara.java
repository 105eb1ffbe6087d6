// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.adminit;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.JvmOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A full Payara, unpacked by the build, on ports of its own. */
final class FullPayara {
    private static final Path HOME = Path.of(System.getProperty("it.target"), "server", "payara6");
    private static final int PATIENCE_SECONDS = 300;
    private static final String JAVA_OPTIONS = JvmOptions.QUICK_START + " -Dh2.bindAddress=127.0.0.1";
    /** Without these elements Payara phones home, and its built-in broker listens on every address. */
    private static final String LOCAL = """
            <phone-home-runtime-configuration enabled="false"/>
            <jms-service type="EMBEDDED" default-jms-host="default_JMS_host">
              <jms-host name="default_JMS_host" host="127.0.0.1" port="7676"/>
            </jms-service>
            """;

    private final Map<String, Integer> ports = new TreeMap<>();
    /** A fresh copy for each run, which must not find the users and applications of an earlier one. */
    private final Path domains;

    private FullPayara() throws IOException {
        domains = Files.createTempDirectory(HOME.getParent(), "domains");
    }

    static FullPayara start() throws Exception {
        FullPayara server = new FullPayara();
        Path original = HOME.resolve("glassfish/domains/domain1");
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(file, server.domains.resolve(original.getParent().relativize(file)));
            }
        }
        Path domain = server.domains.resolve("domain1/config/domain.xml");
        String xml = Files.readString(domain).replaceFirst("<hazelcast-config-specific-configuration", LOCAL + "$0");
        for (String port : List.of("4848", "8080", "8181", "8686", "3700", "3820", "3920", "7676", "4900")) {
            int free = FreePorts.one();
            server.ports.put(port, free);
            xml = xml.replaceAll("(port=|value=)\"" + port + "\"", "$1\"" + free + "\"");
        }
        // nothing listens to the world, and no cluster is looked for
        Files.writeString(domain, xml.replace("address=\"0.0.0.0\"", "address=\"127.0.0.1\"")
                .replace("<network-listener port=", "<network-listener address=\"127.0.0.1\" port=")
                .replaceAll("<hazelcast-(runtime|config-specific)-configuration", "$0 enabled=\"false\""));
        server.asadmin("start-domain", "--domaindir", server.domains.toString(), "domain1");
        return server;
    }

    void restart() throws Exception {
        close();
        asadmin("start-domain", "--domaindir", domains.toString(), "domain1");
    }

    int httpPort() {
        return ports.get("8080");
    }

    int adminPort() {
        return ports.get("4848");
    }

    String domainXml() throws IOException {
        return Files.readString(domains.resolve("domain1/config/domain.xml"));
    }

    /** Returns the variables with which a shell's asadmin reaches this domain. */
    Map<String, String> shellVariables() {
        assertThat(HOME.resolve("bin/asadmin").toFile().setExecutable(true)).isTrue();
        return Map.of("PATH", HOME.resolve("bin") + ":" + System.getenv("PATH"),
                "AS_ADMIN_PORT", String.valueOf(adminPort()),
                "AS_JAVA", System.getProperty("java.home"), "JAVA_TOOL_OPTIONS", JAVA_OPTIONS);
    }

    String log() throws IOException {
        return Files.readString(domains.resolve("domain1/logs/server.log"), StandardCharsets.ISO_8859_1);
    }

    /** What an administrator types; the result is what he reads. */
    String asadmin(String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of(HOME.resolve("bin/asadmin").toString(), "--port",
                String.valueOf(adminPort())));
        command.addAll(List.of(words));
        // the archive's scripts come without their mode where it was unpacked by the build
        command.add(0, "sh");
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("AS_JAVA", System.getProperty("java.home"));
        builder.environment().put("JAVA_TOOL_OPTIONS", JAVA_OPTIONS);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)).as(String.join(" ", words)).isTrue();
        assertThat(process.exitValue()).as(String.join(" ", words) + ": " + output).isZero();
        return output;
    }

    void close() throws Exception {
        asadmin("stop-domain", "--domaindir", domains.toString(), "domain1");
    }
}
