// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Id;
import io.github.backstop.description.server.ServerObject.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A team's file and secrets, which a test edits, and their server. */
final class Team {
    static final String SECRET = "pa$$ w0rd";

    final FakeServer server;
    /** The property {@code content} stands for an archive. */
    final Map<Id, Map<String, String>> file = new LinkedHashMap<>();
    final Map<String, String> secrets = new TreeMap<>();
    final List<String> output = new ArrayList<>();
    Duration waitForMissing = Duration.ZERO;

    private final Path directory;

    Team(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        server = new FakeServer(directory.resolve("server"));
        file.put(new Id(Kind.ADAPTER, "backstop"), new TreeMap<>(Map.of("content", "adapter 1")));
        file.put(new Id(Kind.FACTORY, "jms/shop"),
                new TreeMap<>(Map.of("password", "${env.MQ_PASSWORD}", ServerObject.POOL_NAME, "shop")));
        addPort("orders");
        addPort("refunds");
    }

    void addPort(String name) {
        file.put(new Id(Kind.PORT, name), new TreeMap<>(Map.of(ServerObject.PORT_NAME, name, FakeServer.APPLICATION,
                name + ".jar", "retryFor", "900")));
        file.put(new Id(Kind.APPLICATION, name + ".jar"), new TreeMap<>(Map.of("content", "build 1")));
    }

    void removePort(String name) {
        file.keySet().removeIf(id -> id.name().equals(name) || id.name().equals(name + ".jar"));
    }

    Map<String, String> port(String name) {
        return file.get(new Id(Kind.PORT, name));
    }

    Map<String, String> portOnServer(String name) {
        return server.objects.get(new Id(Kind.PORT, name));
    }

    void release(String port, String content) {
        file.get(new Id(Kind.APPLICATION, port + ".jar")).put("content", content);
    }

    /** Gives the server the file's set-up, as an earlier release's script did. */
    void setUpByHand() {
        file.forEach((id, properties) -> {
            server.objects.put(id, new TreeMap<>(properties));
            Optional.ofNullable(server.objects.get(id).remove("content"))
                    .ifPresent(content -> server.contents.put(id, content));
        });
        server.startPorts();
    }

    /** Takes options as on the command line. */
    void install(String... words) throws IOException, InterruptedException, RefusedException {
        List<String> options = List.of(words);
        output.clear();
        server.interrupted.clear();
        server.steps = 0;
        Installer installer = new Installer(server, server, new InstallOptions(options.contains("--dry-run"),
                options.contains("--overwrite"), options.contains("--reset") ? Set.of(words[1]) : Set.of(),
                options.contains("--change-subscription"), Duration.ZERO, waitForMissing), output::add);
        if (options.contains("--previous")) {
            installer.installPrevious();
        } else {
            installer.install(release(), secrets);
        }
    }

    Path record() {
        return server.directory().resolve("backstop-install/record.json");
    }

    private Release release() throws IOException {
        List<ServerObject> objects = new ArrayList<>();
        for (Map.Entry<Id, Map<String, String>> entry : file.entrySet()) {
            Map<String, String> properties = new TreeMap<>(entry.getValue());
            String content = properties.remove("content");
            objects.add(ServerObject.of(entry.getKey().kind(), entry.getKey().name(), properties).withFiles(
                    content == null ? List.of()
                            : List.of(Files.writeString(directory.resolve(entry.getKey().name()), content))));
        }
        return new Release(objects, portsWithABean(), file.values().stream().map(one -> one.get("subscriptionName"))
                .filter(Objects::nonNull).map(name -> Subscription.of("", name, UnaryOperator.identity()))
                .collect(Collectors.toSet()));
    }

    private Set<String> portsWithABean() {
        return file.keySet().stream().filter(id -> id.kind() == Kind.PORT).map(Id::name).filter(name -> {
            Map<String, String> archive = file.get(new Id(Kind.APPLICATION, port(name).get(FakeServer.APPLICATION)));
            return archive != null && !archive.containsValue(FakeServer.WITHOUT + name);
        }).collect(Collectors.toSet());
    }
}
