// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.edition;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The build step that writes the javax edition. The class path of its JVM has Java EE 8's API and IBM's client. */
public final class JavaxEdition {
    private static final int JAVA_RELEASE = 17;
    private static final String MANIFEST = "META-INF/MANIFEST.MF";

    /** The archives of the Jakarta edition, and their names in the javax edition. */
    private static final Map<String, String> ARCHIVES = Map.of(
            "rar-overlay/target/backstop.rar", "backstop-javax.rar",
            "console/target/backstop-console.war", "backstop-javax-console.war",
            "ejb-module/target/backstop-ejb-module.jar", "backstop-javax-ejb-module.jar",
            "ear/target/backstop.ear", "backstop-javax.ear",
            "ear/target/backstop-no-rar.ear", "backstop-javax-no-rar.ear",
            "examples/sample-bean/target/sample.jar", "sample.jar");

    private JavaxEdition() { }

    /** @param args the project's directory, this module's build directory, IBM's javax client, and rar-builder's jar */
    public static void main(String[] args) throws IOException {
        Path project = Path.of(args[0]);
        Path deploy = Files.createDirectories(Path.of(args[1], "deploy"));
        Path work = Files.createDirectories(Path.of(args[1], "work"));
        Path builder = work.resolve("rar-builder.jar");
        Map<Path, Path> targets = new HashMap<>(Map.of(Path.of(args[3]), builder));
        ARCHIVES.forEach((archive, name) -> targets.put(project.resolve(archive), deploy.resolve(name)));
        List<Path> classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of).toList();

        ArchiveConverter.convert(targets, new RenamedSources(sourceRoots(project), classPath, JAVA_RELEASE),
                Path.of(args[2]), work);

        List<byte[]> tool = new ArrayList<>(ownJars(deploy.resolve("backstop-javax.rar")));
        tool.add(Files.readAllBytes(builder));
        Files.write(Files.createDirectories(Path.of(args[1], "lib")).resolve("backstop-javax-overlay.jar"), merge(
                "Main-Class: io.github.backstop.ra.builder.OverlayBuild\nClass-Path: javaee-api.jar\n", tool));
    }

    private static List<Path> sourceRoots(Path project) throws IOException {
        List<Path> roots = new ArrayList<>();
        for (Path group : directories(project)) {
            for (Path module : Stream.concat(Stream.of(group), directories(group).stream()).toList()) {
                if (Files.exists(module.resolve("pom.xml"))) {
                    roots.add(module.resolve("src/main/java"));
                    roots.addAll(directories(module.resolve("target/generated-sources")));
                }
            }
        }
        return roots;
    }

    private static List<Path> directories(Path parent) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(parent)) {
            return children.filter(Files::isDirectory).sorted().toList();
        }
    }

    private static List<byte[]> ownJars(Path archive) throws IOException {
        return Zip.read(Files.readAllBytes(archive)).entrySet().stream()
                .filter(entry -> entry.getKey().matches(".*backstop-.*\\.jar")).map(Map.Entry::getValue).toList();
    }

    /** One jar, because no Maven repository has the javax edition of its dependencies. */
    private static byte[] merge(String attributes, List<byte[]> jars) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        entries.put(MANIFEST, ("Manifest-Version: 1.0\n" + attributes).getBytes(StandardCharsets.UTF_8));
        for (byte[] jar : jars) {
            Zip.read(jar).forEach(entries::putIfAbsent);
        }
        entries.keySet().removeIf(name -> name.startsWith("META-INF/maven/"));
        return Zip.write(entries);
    }
}
