// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.commons.codec.digest.DigestUtils;

/** Built zips, unpacked. */
record Unpacked(Path home) {
    static final String VERSION = System.getProperty("version");

    record Result(int exitCode, String output) { }

    /** Unpacks the main zip and the extras. */
    static Unpacked withExtras(Path directory) throws IOException {
        of("zip", directory);
        return of("zip.extras", directory);
    }

    /** Fails if a file is there already. */
    static Unpacked of(String property, Path directory) throws IOException {
        try (ZipFile zip = new ZipFile(System.getProperty(property))) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Path file = directory.resolve("my downloads").resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip.getInputStream(entry), file);
            }
        }
        return new Unpacked(directory.resolve("my downloads").resolve("backstop-" + VERSION));
    }

    Result backstop(Object... arguments) throws IOException, InterruptedException {
        return backstopWith(Map.of(), arguments);
    }

    /** Runs the command as its scripts do. */
    Result backstopWith(Map<String, String> variables, Object... arguments) throws IOException, InterruptedException {
        Stream<Object> java = Stream.of(Path.of(System.getProperty("java.home"), "bin", "java"),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx64m", "-cp",
                home.resolve("lib") + File.separator + "*", "io.github.backstop.command.Backstop");
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(java, Stream.of(arguments)).map(String::valueOf)
                .toList());
        builder.environment().putAll(variables);
        Process process = builder.directory(home.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }

    List<Part> parts() throws IOException {
        return Inventory.of(Packager.files(home), Terms.read(), VERSION);
    }

    /** Each file with its SHA-256. */
    Map<String, String> checksums() throws IOException {
        Map<String, String> checksums = new TreeMap<>();
        for (Map.Entry<String, Path> file : Packager.files(home).entrySet()) {
            checksums.put(file.getKey(), DigestUtils.sha256Hex(Files.readAllBytes(file.getValue())));
        }
        return checksums;
    }

    /** Takes a jar out of an archive, and gives it the name that IBM's installer does. */
    Path extract(String archive, String artifact, Path directory) throws IOException {
        try (ZipFile zip = new ZipFile(home.resolve(archive).toFile())) {
            Path jar = directory.resolve(artifact + ".jar");
            Files.copy(zip.getInputStream(zip.stream().filter(entry -> entry.getName().startsWith(artifact))
                    .findFirst().orElseThrow()), jar);
            return jar;
        }
    }
}
