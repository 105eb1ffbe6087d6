// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.plan.DataSourcePlan.DriverJar;
import io.github.backstop.description.plan.UniqueNames;
import io.github.backstop.migration.plan.Finding.Kind;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the jars of JDBC drivers at the paths that the cell has for them, or where the user was asked to put them. */
final class DriverJars {
    private final UniqueNames names = new UniqueNames();
    private final Map<String, DriverJar> byLocation = new HashMap<>();
    private final Optional<Path> output;

    /** @param output the server's output directory */
    DriverJars(Optional<Path> output) {
        this.output = output;
    }

    /** Only the first jar is required: WebSphere's templates also list optional ones, and it skips missing files. */
    List<DriverJar> take(Attributes from) {
        List<DriverJar> jars = new ArrayList<>();
        for (String attribute : from.names("provider.classpath.text")) {
            String location = from.take(attribute);
            DriverJar jar = byLocation.computeIfAbsent(location, this::find);
            boolean required = jars.isEmpty();
            if (jar.original().isEmpty()) {
                from.report(Kind.EXTERNAL_FILE, "uses " + location + ", which is not a readable jar on this machine. "
                        + "It is not copied. " + (required ? "Copy the driver to " + jar.path()
                        : "Install it too if the driver needs it"));
            }
            if (required || jar.original().isPresent()) {
                jars.add(jar);
            }
        }
        return jars.stream().distinct().toList();
    }

    private DriverJar find(String location) {
        File file = new File(location);
        boolean found = location.endsWith(".jar") && file.isAbsolute() && file.isFile() && file.canRead();
        String name = UniqueNames.plain(location.replaceAll("^.*[/\\\\]|\\.jar$", ""));
        String path = "drivers/" + names.claim(name) + ".jar";
        return new DriverJar(path, found ? Optional.of(file.toPath())
                : output.map(directory -> directory.resolve(path)).filter(Files::isRegularFile));
    }
}
