// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.glassfish.embeddable.CommandResult;
import org.glassfish.embeddable.GlassFish;
import org.glassfish.embeddable.GlassFishException;
import org.glassfish.embeddable.GlassFishProperties;
import org.glassfish.embeddable.GlassFishRuntime;

/** Payara inside this JVM. It listens on the loopback address only. */
public final class EmbeddedServer implements AutoCloseable {

    /** The server binds its ports late. Meanwhile the system could give a port of its own range to any connection. */
    private static final int FIRST_PORT = 8200;
    private static final int PORTS = 400;

    private final GlassFishRuntime runtime;
    private final GlassFish server;
    private final int httpPort;
    private final List<String> applications = new ArrayList<>();

    private EmbeddedServer(GlassFishRuntime runtime, GlassFish server, int httpPort) {
        this.runtime = runtime;
        this.server = server;
        this.httpPort = httpPort;
    }

    /** @param workDirectory receives its configuration; @param httpPort 0 = any free port */
    public static EmbeddedServer start(Path workDirectory, int httpPort) throws GlassFishException {
        int port = httpPort == 0 ? freePort(0) : httpPort;
        // read by the placeholders in domain.xml
        System.setProperty("backstop.http.port", String.valueOf(port));
        System.setProperty("backstop.iiop.port", String.valueOf(freePort(port)));
        GlassFishProperties properties = new GlassFishProperties();
        Path domain = copy("domain.xml", workDirectory);
        properties.setProperty("org.glassfish.embeddable.configFileURI", domain.toUri().toString());
        System.setProperty("java.security.auth.login.config", copy("login.conf", workDirectory).toString());
        GlassFishRuntime runtime = GlassFishRuntime.bootstrap();
        GlassFish server = runtime.newGlassFish(properties);
        server.start();
        return new EmbeddedServer(runtime, server, port);
    }

    public int httpPort() {
        return httpPort;
    }

    /** @throws IllegalStateException when the server refuses the archive; its log says why */
    public void deploy(Path archive) throws GlassFishException {
        String name = server.getDeployer().deploy(archive.toUri());
        if (name == null) {
            throw new IllegalStateException(archive + " was not deployed; the server's log says why");
        }
        applications.add(name);
    }

    /** A user of the server's file realm, in one group. */
    public void createUser(String name, String password, String group) throws GlassFishException {
        try {
            Path file = Files.createTempFile("user", ".txt");
            try {
                Files.writeString(file, "AS_ADMIN_USERPASSWORD=" + password);
                CommandResult result = server.getCommandRunner().run("create-file-user", "--passwordfile",
                        file.toString(), "--groups", group, name);
                if (result.getExitStatus() == CommandResult.ExitStatus.FAILURE) {
                    throw new IllegalStateException("the user " + name + " was not created: " + result.getOutput());
                }
            } finally {
                Files.delete(file);
            }
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    @Override
    public void close() throws GlassFishException {
        // At a shutdown, the server can close an EAR's class loader before it stops the adapter inside.
        for (String application : applications) {
            server.getDeployer().undeploy(application);
        }
        server.dispose();
        runtime.shutdown();
    }

    private static Path copy(String name, Path directory) {
        try (InputStream template = EmbeddedServer.class.getResourceAsStream(name)) {
            Files.createDirectories(directory);
            Path file = directory.resolve(name);
            Files.copy(template, file, StandardCopyOption.REPLACE_EXISTING);
            return file;
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    private static int freePort(int taken) {
        return ThreadLocalRandom.current().ints(PORTS, FIRST_PORT, FIRST_PORT + PORTS)
                .filter(port -> port != taken && isFree(port)).findFirst()
                .orElseThrow(() -> new IllegalStateException("no free port from " + FIRST_PORT + " on"));
    }

    private static boolean isFree(int port) {
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }
}
