// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import io.github.backstop.ra.support.StateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.FileSystemUtils;

/** The default state directory. Each application has its own, because the ports of two may have the same name. */
final class ApplicationDirectory {
    private static final int LONGEST_NAME = 100;

    private ApplicationDirectory() { }

    static Path of(ApplicationContext context) {
        Path shared = StateDirectory.ofServer(System.getProperties()).toAbsolutePath();
        Path own = shared.resolve("applications").resolve(fileName(nameOf(context)));
        try {
            if (!Files.exists(own)) {
                takeOver(shared, own);
            }
            return own;
        } catch (IOException | UncheckedIOException e) {
            SpringMessages.SHARED_STATE.log(shared, own, e);
            return shared;
        }
    }

    private static String nameOf(ApplicationContext context) {
        String given = context.getEnvironment().getProperty("spring.application.name", "").strip();
        if (!given.isEmpty()) {
            return given;
        }
        return Stream.of(context.getBeanNamesForAnnotation(SpringBootConfiguration.class)).findFirst()
                .map(context::getType).map(type -> ClassUtils.getUserClass(type).getName()).orElse("application");
    }

    private static String fileName(String name) {
        boolean plain = name.length() <= LONGEST_NAME && name.matches("\\w[\\w.-]*");
        return plain ? name : UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /**
     * Up to 0.13.0, all applications saved into the shared directory, and a file does not tell whose it is. So each
     * gets a copy, once. The directory appears whole or not at all.
     */
    private static void takeOver(Path shared, Path own) throws IOException {
        List<Path> files = new ArrayList<>(find(shared, 1, ".properties"));
        files.addAll(find(shared.resolve("deliveries"), 2, ".delivery"));
        if (files.isEmpty()) {
            own.toFile().mkdirs(); // so that no later start copies; if it fails, a port says so when it saves
            return;
        }
        Path fresh = Files.createDirectories(own.resolveSibling("." + UUID.randomUUID()));
        try {
            for (Path file : files) {
                copy(file, fresh.resolve(shared.relativize(file)));
            }
            Files.move(fresh, own, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            FileSystemUtils.deleteRecursively(fresh);
            if (!Files.isDirectory(own)) { // or else another instance of the application was quicker
                throw e;
            }
        }
    }

    private static List<Path> find(Path directory, int depth, String suffix) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        List<Path> found = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) { // Files.walk fails if a running port deletes a note
            for (Path entry : entries.toList()) {
                if (depth > 1) {
                    found.addAll(find(entry, depth - 1, suffix));
                } else if (entry.toString().endsWith(suffix)) {
                    found.add(entry);
                }
            }
        }
        return List.copyOf(found);
    }

    private static void copy(Path file, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        try {
            Files.copy(file, to, StandardCopyOption.COPY_ATTRIBUTES); // a note on a crash expires by its time
        } catch (NoSuchFileException deletedMeanwhile) {
            // by an application that still runs the earlier release
        }
    }
}
