// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.edition;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Renames sources and compiles them. The compiler then finds each use of an API that Java EE lacks. */
public final class RenamedSources {
    private final List<Path> roots;
    private final List<Path> classPath;
    private final int release;

    /**
     * @param classPath Java EE's API, and whatever else the servers provide
     * @param release   of Java
     */
    public RenamedSources(List<Path> roots, List<Path> classPath, int release) {
        this.roots = List.copyOf(roots);
        this.classPath = List.copyOf(classPath);
        this.release = release;
    }

    /** Returns {@code a/B} for {@code a/B$C.class}. */
    static String topLevel(String classFile) {
        return classFile.replaceFirst("(\\$.*)?\\.class$", "");
    }

    Optional<Path> find(String topLevel) {
        return roots.stream().map(root -> root.resolve(topLevel + ".java")).filter(Files::isRegularFile).findFirst();
    }

    /** Returns class files by name, for each top-level class. Those in {@code work} serve if no input has changed. */
    Map<String, Map<String, byte[]>> compile(Collection<String> topLevels, List<Path> libraries, Path work)
            throws IOException {
        List<Path> files = new ArrayList<>();
        for (String name : topLevels) {
            Path file = work.resolve("sources").resolve(name + ".java");
            Files.createDirectories(file.getParent());
            files.add(Files.writeString(file, JavaxNames.inText(Files.readString(find(name).orElseThrow()))));
        }
        Path classes = Files.createDirectories(work.resolve("classes"));
        List<Path> dependencies = Stream.concat(classPath.stream(), libraries.stream()).toList();
        List<String> options = List.of("-proc:none", "-g", "-parameters", "-nowarn", "--release",
                String.valueOf(release), "-d", classes.toString(), "-classpath",
                dependencies.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        String inputs = digest(options, Stream.concat(files.stream(), dependencies.stream()).toList());
        Path compiledFrom = work.resolve("inputs.sha256");
        if (!Files.exists(compiledFrom) || !Files.readString(compiledFrom).equals(inputs)) {
            Files.deleteIfExists(compiledFrom);
            for (Path old : filesIn(classes)) {
                Files.delete(old);
            }
            javac(options, files);
            Files.writeString(compiledFrom, inputs);
        }
        return read(classes);
    }

    private static String digest(List<String> options, List<Path> inputs) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update((Runtime.version() + " " + options).getBytes(StandardCharsets.UTF_8));
            for (Path input : inputs) {
                for (Path file : filesIn(input)) {
                    digest.update(Files.readAllBytes(file));
                }
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static void javac(List<String> options, List<Path> files) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter messages = new StringWriter();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            if (!compiler.getTask(messages, manager, null, options, null, manager.getJavaFileObjectsFromPaths(files))
                    .call()) {
                throw new IOException("The sources do not compile against Java EE. Use only what both platforms have, "
                        + "and correct the original of each file:\n" + messages);
            }
        }
    }

    private static List<Path> filesIn(Path path) throws IOException {
        try (Stream<Path> all = Files.walk(path)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static Map<String, Map<String, byte[]>> read(Path directory) throws IOException {
        Map<String, Map<String, byte[]>> classes = new HashMap<>();
        for (Path file : filesIn(directory)) {
            String name = directory.relativize(file).toString().replace(File.separatorChar, '/');
            classes.computeIfAbsent(topLevel(name), key -> new TreeMap<>()).put(name, Files.readAllBytes(file));
        }
        return classes;
    }
}
