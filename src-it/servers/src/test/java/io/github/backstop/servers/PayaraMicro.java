// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.FreePorts;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A Payara Micro, which takes the adapter and the beans as commands of its start. */
final class PayaraMicro implements Server {
    /** With several start-up threads, Micro 7 can deadlock while it boots. */
    static final String ONE_THREAD = "-Dorg.glassfish.startupThreadPolicy=USE_NO_THREADS";
    static final String SET_NODE_ID = "set configs.config.server-config.transaction-service.property.xa-servername=";

    @Override
    public ServerProcess start(Site site) {
        ServerProcess server = launch(site, site.guides("payara", "first-port", ".asadmin"));
        awaitStart(server);
        return server;
    }

    /** Does not wait for it. */
    static ServerProcess launch(Site site, Path commands) {
        return launch(site, commands, FreePorts.one());
    }

    static ServerProcess launch(Site site, Path commands, int httpPort) {
        return launch(Path.of(System.getProperty("java.home"), "bin", "java"), Site.server("payara-micro.jar"), site,
                commands, httpPort);
    }

    static ServerProcess launch(Path java, Path jar, Site site, Path commands, int httpPort, String... options) {
        Path preBoot = site.guide("micro/loopback.asadmin", "loopback.asadmin", "=false\n",
                "=false\n" + SET_NODE_ID + Integer.toHexString(site.directory().hashCode()) + "\n");
        return new Command(site.directory(), "server", Stream.concat(Stream.of(java, ONE_THREAD, "-jar", jar,
                "--nocluster", "--disablephonehome", "--rootDir", site.directory().resolve("root"),
                "--port", httpPort, "--prebootcommandfile", preBoot,
                "--postbootcommandfile", commands), Stream.of(options)).toArray()).start();
    }

    static void awaitStart(ServerProcess server) {
        server.awaitOutput("ready in");
    }
}
