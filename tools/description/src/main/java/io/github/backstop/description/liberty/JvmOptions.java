// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.ServerObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The system properties in the files from which Liberty takes its JVM's options. */
final class JvmOptions {
    private final List<Path> files;
    private final List<Path> shared;
    /** Liberty reads this one only while there is no other. */
    private final Path fallback;

    JvmOptions(Path installation, Path server) {
        shared = List.of(server.getParent().resolveSibling("shared/jvm.options"),
                installation.resolve("usr/shared/jvm.options"));
        fallback = installation.resolve("etc/jvm.options");
        files = Stream.of("configDropins/defaults/jvm.options", "jvm.options", "configDropins/overrides/jvm.options")
                .map(server::resolve).toList();
    }

    static String line(ServerObject property) {
        return start(property) + property.property(LibertyElements.VALUE);
    }

    /** Returns those of these properties that the server has. */
    List<ServerObject> read(List<ServerObject> known) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path file : files) {
            lines.addAll(LibertyConfiguration.lines(file));
        }
        List<ServerObject> found = new ArrayList<>();
        for (ServerObject property : known.stream().filter(JvmOptions::has)
                .map(form -> form.withProperties(Map.of())).distinct().toList()) {
            String start = start(property);
            lines.stream().filter(line -> line.startsWith(start)).reduce((first, second) -> second).ifPresent(line ->
                    found.add(property.withProperties(Map.of(LibertyElements.VALUE, line.substring(start.length())))));
        }
        return found;
    }

    static boolean has(ServerObject object) {
        return LibertyElements.isSetting(object, LibertyElements.SYSTEM_PROPERTY);
    }

    void make(Change change) throws IOException {
        if (Files.exists(fallback) && Stream.concat(shared.stream(), files.stream()).noneMatch(Files::exists)) {
            PrivateFiles.copy(fallback, files.get(0));
        }
        for (Path file : files) {
            List<String> before = LibertyConfiguration.lines(file);
            List<String> lines = new ArrayList<>(before);
            lines.removeIf(line -> line.startsWith(start(change.object())));
            if (file.equals(files.get(0))) {
                change.after().map(JvmOptions::line).ifPresent(lines::add);
            }
            if (!lines.equals(before)) {
                PrivateFiles.write(file, lines.stream().map(line -> line + "\n").collect(Collectors.joining()));
            }
        }
    }

    private static String start(ServerObject property) {
        return "-D" + property.name().substring(LibertyElements.SYSTEM_PROPERTY.length()) + "=";
    }
}
