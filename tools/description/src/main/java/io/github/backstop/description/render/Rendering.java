// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.render;

import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.write.Conversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/** Writes all files of one server into a directory. It replaces those of an earlier run, and deletes nothing. */
public final class Rendering {
    private static final String APPLICATIONS = "apps";

    private final Installation plan;
    private final Path directory;
    private final Consumer<Path> converting;

    /** @param converting is told of each application before it is converted, which may take a while */
    public Rendering(Installation plan, Path directory, Consumer<Path> converting) {
        this.plan = plan;
        this.directory = directory;
        this.converting = converting;
    }

    /** Leaves the earlier files as they are if an application cannot be converted. */
    public void write() throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
            if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                // a converted archive keeps any password that it had
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            }
        }
        Path draft = Files.createTempDirectory(directory, ".draft");
        try {
            for (Map.Entry<String, String> file : NativeFiles.of(plan).entrySet()) {
                write(draft, file.getKey(), file.getValue());
            }
            NativeFiles.copyDrivers(plan, draft);
            for (Conversion conversion : Conversion.all(plan)) {
                application(draft, conversion);
            }
            publish(draft);
        } finally {
            PathUtils.deleteDirectory(draft);
        }
    }

    private void application(Path draft, Conversion conversion) throws IOException {
        ApplicationPlan application = conversion.application();
        if (application.archive().isPresent()) {
            Path copy = Path.of(APPLICATIONS, application.fileName());
            converting.accept(directory.resolve(copy));
            conversion.writeTo(draft.resolve(copy));
            return;
        }
        for (var module : conversion.descriptors().entrySet()) {
            for (var file : module.getValue().entrySet()) {
                write(draft, "descriptors/" + application.name() + "/" + module.getKey() + "/" + file.getKey(),
                        file.getValue());
            }
        }
    }

    private static void write(Path draft, String name, String text) throws IOException {
        Path file = draft.resolve(name).normalize();
        if (!file.startsWith(draft.normalize())) {
            throw new IOException(name + " is outside the output directory");
        }
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void publish(Path draft) throws IOException {
        List<Path> names;
        try (Stream<Path> files = Files.walk(draft)) {
            names = files.filter(Files::isRegularFile).map(draft::relativize).toList();
        }
        Set<Path> inputs = inputs();
        for (Path name : names) {
            Path target = directory.resolve(name);
            if (Files.exists(target) && inputs.contains(target.toRealPath())) {
                throw new IOException(target + " is also an input. Choose another output directory");
            }
        }
        for (Path name : names) {
            Files.createDirectories(directory.resolve(name).getParent());
            Files.move(draft.resolve(name), directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private Set<Path> inputs() throws IOException {
        List<Path> files = new ArrayList<>();
        plan.applications().forEach(one -> one.archive().ifPresent(archive -> files.add(archive.file())));
        plan.dataSources().forEach(one -> one.jars().forEach(jar -> jar.original().ifPresent(files::add)));
        Set<Path> real = new HashSet<>();
        for (Path file : files) {
            real.add(file.toRealPath());
        }
        return real;
    }

    /** Returns the archives of an earlier run whose applications are no longer described. */
    public List<Path> leftOver() throws IOException {
        Path applications = directory.resolve(APPLICATIONS);
        if (!Files.isDirectory(applications)) {
            return List.of();
        }
        Set<String> written = plan.applications().stream().filter(one -> one.archive().isPresent())
                .map(ApplicationPlan::fileName).collect(Collectors.toSet());
        try (Stream<Path> files = Files.list(applications)) {
            return files.filter(file -> !written.contains(file.getFileName().toString())).sorted().toList();
        }
    }
}
