// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A full Payara, configured by asadmin. */
public final class Payara implements Server {

    /** No two of these domains share a queue manager. */
    static final String NODE_ID = "shop";
    private static final int ADMIN = 4848;
    private static final int HTTP = 8080;
    private static final int JMS = 7676;
    private static final int IIOP = 3700;
    private static final int[] OTHERS = {HTTP, 8181, IIOP, 3820, 3920, JMS, 8686, 6666};
    private static final Pattern PORT = Pattern.compile("(port=\"|telnet\\.port=)(\\d+)");
    private static final String PHONE_HOME_OFF = "<phone-home-runtime-configuration enabled=\"false\"/>";

    private final Path asadmin = Site.server("payara").resolve("bin/asadmin");
    private int offset;

    @Override
    public ServerProcess start(Site site) {
        ServerProcess server = launch(site);
        configure(site, forMultimode(site.guides("payara", "first-port", ".asadmin")));
        return server;
    }

    /** Starts a new domain with nothing deployed. */
    public ServerProcess launch(Site site) {
        return launch(site, asadmin, copyDomains(site));
    }

    /** The same with a copy of the installation, in which Payara keeps the directories of instances. */
    ServerProcess launch(Site site, Path program, Path domains) {
        Path domain = domains.resolve("domain1/config/domain.xml");
        try {
            Files.writeString(domain, Files.readString(domain).replaceFirst("(<transaction-service [^>]*)/>",
                    "$1><property name=\"xa-servername\" value=\"" + NODE_ID + "\"/></transaction-service>"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return launchAsItComes(site, program, domains);
    }

    /** Gives it no node id. */
    ServerProcess launchAsItComes(Site site) {
        return launchAsItComes(site, asadmin, copyDomains(site));
    }

    private static Path copyDomains(Site site) {
        return site.copy(Site.server("payara").resolve("glassfish/domains"), "domains");
    }

    ServerProcess launchAsItComes(Site site, Path program, Path domains) {
        offset = FreePorts.offset(ADMIN, OTHERS);
        keepToLoopback(domains.resolve("domain1/config/domain.xml"), offset);
        return startDomain(site, program, domains);
    }

    /** Starts the domain again, after its process has ended. */
    public ServerProcess relaunch(Site site) {
        return startDomain(site, asadmin, site.directory().resolve("domains"));
    }

    private static ServerProcess startDomain(Site site, Path program, Path domains) {
        return new Command(site.directory(), "server", "bash", program, "start-domain", "--verbose",
                "--domaindir", domains, "domain1").start().awaitOutput("startup time");
    }

    /** Runs a multimode file as it is; every command must succeed. */
    public void configure(Site site, Path commands) {
        assertThat(multimode(site, commands)).as("multimode goes on after an error").doesNotContain("failed.");
    }

    /** Returns the output. Only the last command must succeed. */
    String multimode(Site site, Path commands) {
        return asadmin(site, "multimode", "--file", commands);
    }

    /** Returns the output of a command that must succeed. */
    public String asadmin(Site site, Object... words) {
        Stream<Object> program = Stream.of("bash", asadmin, "--host", "127.0.0.1", "--port", adminPort());
        Command command = new Command(site.directory(), "asadmin", Stream.concat(program, Stream.of(words)).toArray());
        command.run();
        return command.text();
    }

    public int adminPort() {
        return ADMIN + offset;
    }

    public int httpPort() {
        return HTTP + offset;
    }

    int iiopPort() {
        return IIOP + offset;
    }

    /** Multimode takes one level of backslashes away; Micro takes none. */
    private static Path forMultimode(Path commands) {
        try {
            return Files.writeString(commands, Files.readString(commands).replace("\\", "\\\\"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** On other ports of the loopback address, and without looking for anybody in the network. */
    private static void keepToLoopback(Path domain, int offset) {
        try {
            String shifted = PORT.matcher(Files.readString(domain)).replaceAll(port ->
                    port.group(1) + (Integer.parseInt(port.group(2)) + offset));
            // without this element, the built-in broker's listener takes port 7676 of every address
            String jms = "<jms-service type='EMBEDDED' default-jms-host='default_JMS_host'"
                    + " start-args='-Dimq.hostname=127.0.0.1'><jms-host"
                    + " name='default_JMS_host' host='127.0.0.1' port='" + (JMS + offset) + "'/></jms-service>";
            Files.writeString(domain, shifted.replace("address=\"0.0.0.0\"", "address=\"127.0.0.1\"")
                    .replace("<network-listener port", "<network-listener address=\"127.0.0.1\" port")
                    .replaceFirst("<hazelcast-config-specific-configuration", PHONE_HOME_OFF + jms + "$0")
                    .replaceAll("<hazelcast-(runtime|config-specific)-configuration", "$0 enabled=\"false\""));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
