// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.io.file.PathUtils;

/**
 * The drivers and the adapter, which are replaced while the server is stopped. A running server has their classes
 * open, and deploying the adapter again would end its recovery.
 */
record DomainFiles(Domain domain) {

    Path library(String name) {
        return domain.directory().resolve("lib").resolve(name);
    }

    /** Of two jars with the same classes, Payara would load either. */
    void refuseTwin(ServerObject driver, Set<String> replaced) throws IOException, RefusedException {
        Set<String> classes = classes(driver.files().get(0));
        File[] jars = library("").toFile()
                .listFiles(file -> file.getName().endsWith(".jar") && !replaced.contains(file.getName()));
        for (File jar : jars == null ? new File[0] : jars) {
            Set<String> common = new HashSet<>(classes(jar.toPath()));
            common.retainAll(classes);
            if (common.size() > classes.size() / 2) {
                throw new RefusedException(jar + " has the classes of " + driver.name() + ". Give the driver in the "
                        + "file that name, or stop the domain and delete that jar.");
            }
        }
    }

    private static Set<String> classes(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".class"))
                    .collect(Collectors.toSet());
        } catch (ZipException noJar) {
            return Set.of();
        }
    }

    void replaceAdapter(Deployment adapter, Path archive) throws IOException {
        Path draft = domain.directory().resolve("generated/backstop-adapter");
        delete(draft);
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : files(zip)) {
                Path file = draft.resolve(entry.getName()).normalize();
                if (!file.startsWith(draft)) {
                    throw new IOException(archive + " has an entry outside of itself: " + entry.getName());
                }
                Files.createDirectories(file.getParent());
                try (InputStream content = zip.getInputStream(entry)) {
                    Files.copy(content, file);
                }
            }
        }
        delete(adapter.unpacked());
        Files.move(draft, adapter.unpacked());
        PrivateFiles.copy(archive, adapter.archive().orElseThrow());
    }

    /**
     * Returns an archive of what a RAR or a WAR has now. The steps for an upgrade up to 0.14.0 replaced the unpacked
     * files, and left Payara's copy of the archive. A way back to that copy would mix releases.
     */
    static Optional<Path> currentArchive(Deployment deployment) throws IOException {
        if (deployment.archive().isEmpty() || !Files.isDirectory(deployment.unpacked())) {
            return Optional.empty();
        }
        try (ZipFile zip = new ZipFile(deployment.archive().get().toFile())) {
            boolean same = files(zip).stream().allMatch(entry ->
                    new File(deployment.unpacked().toFile(), entry.getName()).length() == entry.getSize());
            return same ? deployment.archive() : Optional.of(pack(deployment));
        }
    }

    private static Path pack(Deployment deployment) throws IOException {
        Path archive = Files.createTempDirectory("backstop-install").resolve(deployment.fileName());
        archive.getParent().toFile().deleteOnExit();
        archive.toFile().deleteOnExit();
        try (FileSystem zip = FileSystems.newFileSystem(archive, Map.of("create", true))) {
            PathUtils.copyDirectory(deployment.unpacked(), zip.getPath("/"));
        }
        return archive;
    }

    private static List<? extends ZipEntry> files(ZipFile zip) {
        return zip.stream().filter(entry -> !entry.isDirectory()).toList();
    }

    static void delete(Path tree) throws IOException {
        if (Files.exists(tree)) {
            PathUtils.deleteDirectory(tree);
        }
    }
}
