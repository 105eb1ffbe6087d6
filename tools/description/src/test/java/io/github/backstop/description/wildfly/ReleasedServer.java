// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerLocation;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The files of a stopped server that 0.14.0 has set up. It has no programs. */
final class ReleasedServer {
    static final String SAMPLE = "standalone/data/content/44/1fa342fedee1c150a74a19ecd1a149ae139cba/content";
    private static final String CONFIGURATION = "standalone/configuration/standalone-full.xml";

    final Path home;

    ReleasedServer(Path home) throws IOException {
        this.home = home;
        write("bin/standalone.sh", "");
        write(CONFIGURATION,
                Files.readString(Path.of("src/test/resources/released/0.14.0/wildfly/standalone-full.xml")));
    }

    Path write(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        return Files.writeString(home.resolve(file), text);
    }

    void change(String text, String replacement) throws IOException {
        String xml = Files.readString(home.resolve(CONFIGURATION));
        assertThat(xml).contains(text);
        write(CONFIGURATION, xml.replace(text, replacement));
    }

    WildFlyDriver driver(String... options) throws RefusedException {
        return new WildFlyDriver(location(options));
    }

    ServerLocation location(String... options) {
        return new ServerLocation(Optional.of(home), List.of(options), Map.of("PATH", System.getenv("PATH")),
                line -> { });
    }

    /** Returns the object as the server has it. */
    ServerObject read(Kind kind, String name) throws Exception {
        return driver().read(List.of(ServerObject.of(kind, name, Map.of()))).stream()
                .filter(object -> object.id().equals(new ServerObject.Id(kind, name))).findFirst().orElseThrow();
    }

    Update update(boolean restart, List<ServerObject> objects, Change... changes) throws Exception {
        Configuration configuration = Configuration.read(home.resolve(CONFIGURATION));
        return new Update(configuration, new DriverModules(home.resolve("modules")),
                new Deployments(configuration, home.resolve("standalone")),
                new Work(List.of(changes), objects, Map.of(), Set.of(), restart),
                objects.stream().map(ServerObject::id).collect(Collectors.toSet()));
    }
}
