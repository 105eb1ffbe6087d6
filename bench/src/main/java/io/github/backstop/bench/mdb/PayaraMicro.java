// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.process.Line;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** A Payara Micro on the loopback address, and the client of its control servlet. */
final class PayaraMicro implements AutoCloseable {

    /** Holds payara-micro.jar and what it deploys. */
    static final Path ARCHIVES = Path.of(System.getProperty("bench.archives", "target/archives")).toAbsolutePath();

    private static final String PRE_BOOT = """
            set configs.config.server-config.network-config.network-listeners.network-listener.\
            http-listener.address=127.0.0.1
            set configs.config.server-config.hazelcast-config-specific-configuration.enabled=false
            set configs.config.server-config.thread-pools.thread-pool.thread-pool-1.max-thread-pool-size=200
            """;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process process;
    private final Path log;
    private final int port;

    PayaraMicro(Path directory, String commands, String... options) throws IOException {
        port = FreePorts.one();
        log = directory.resolve("server.log");
        Files.writeString(directory.resolve("pre.asadmin"), PRE_BOOT);
        Files.writeString(directory.resolve("post.asadmin"), commands);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xms1g", "-Xmx1g",
                "-Dbackstop.recovery.acceptLoss=true", // the server and its data are thrown away
                "-Dh2.bindAddress=127.0.0.1")); // Payara's own H2 databases would listen on every address
        command.addAll(List.of(System.getProperty("bench.server.jvm", "-XX:+UseG1GC").split(" ")));
        command.addAll(List.of("-jar", ARCHIVES.resolve("payara-micro.jar").toString(), "--nocluster",
                "--disablephonehome", "--rootDir", directory.resolve("root").toString(),
                "--port", Integer.toString(port),
                "--prebootcommandfile", "pre.asadmin", "--postbootcommandfile", "post.asadmin"));
        command.addAll(List.of(options));
        process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(log.toFile()).start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    boolean hasLogged(String text) throws IOException {
        if (!process.isAlive()) {
            throw new IOException("Payara Micro has ended; see " + log);
        }
        return Files.readString(log, StandardCharsets.ISO_8859_1).contains(text);
    }

    String ask(String verb, Object... namesAndValues) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/beans/control"))
                .POST(HttpRequest.BodyPublishers.ofString(Line.of(verb, namesAndValues).toString())).build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(verb + " failed; see " + log + ": " + response.body());
        }
        return response.body();
    }

    /** @param login user:password */
    String get(String path, String login) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
                .header("Accept", "text/plain").build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(path + " gave " + response.statusCode() + "; see " + log + ": " + response.body());
        }
        return response.body();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
