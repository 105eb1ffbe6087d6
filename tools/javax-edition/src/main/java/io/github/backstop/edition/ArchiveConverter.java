// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.edition;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes javax archives from Jakarta ones. Each class that has a source is compiled anew, descriptors are renamed, and
 * all else is kept. So whatever is added to a Jakarta archive reaches its javax edition without a change here.
 */
public final class ArchiveConverter {
    private static final String WEB_CLASSES = "WEB-INF/classes/";
    private static final Pattern API = Pattern.compile("(jakarta|javax)/[a-z]*");
    private static final Pattern JAKARTA_CLIENT = Pattern.compile("[^/]*com\\.ibm\\.mq\\.jakarta\\.client[^/]*\\.jar$");

    private final RenamedSources sources;
    private final Path javaxClient;
    private final Set<String> ownClasses = new TreeSet<>();
    private final Map<String, byte[]> libraries = new TreeMap<>();
    private Map<String, Map<String, byte[]>> compiled = Map.of();

    private ArchiveConverter(RenamedSources sources, Path javaxClient) {
        this.sources = sources;
        this.javaxClient = javaxClient;
    }

    /**
     * Converts archives whose classes are compiled together.
     *
     * @param targets     the file to write for each Jakarta archive
     * @param javaxClient IBM's jar that replaces its Jakarta client; may be null if no archive has that
     * @param work        keeps the renamed sources that the compiler's errors name, and the classes for the next run
     */
    public static void convert(Map<Path, Path> targets, RenamedSources sources, Path javaxClient, Path work)
            throws IOException {
        ArchiveConverter converter = new ArchiveConverter(sources, javaxClient);
        for (Path archive : targets.keySet()) {
            converter.scan(String.valueOf(archive.getFileName()), Files.readAllBytes(archive));
        }
        converter.compile(work);
        for (Map.Entry<Path, Path> target : targets.entrySet()) {
            Files.write(target.getValue(), converter.rewrite(Files.readAllBytes(target.getKey())));
        }
    }

    private void scan(String archiveName, byte[] archive) throws IOException {
        if (Arrays.equals(libraries.get(archiveName), archive)) {
            return; // several archives have the same libraries
        }
        boolean library = true;
        Map<String, byte[]> foreignClasses = new TreeMap<>();
        for (Map.Entry<String, byte[]> entry : Zip.read(archive).entrySet()) {
            String name = entry.getKey();
            if (Zip.isArchive(name) && !JAKARTA_CLIENT.matcher(name).find()) {
                scan(name, entry.getValue());
                library = false;
            } else if (name.endsWith(".class") && sources.find(topLevel(name)).isPresent()) {
                ownClasses.add(topLevel(name));
                library = false;
            } else if (name.endsWith(".class")) {
                foreignClasses.put(name, entry.getValue());
            }
        }
        requireJavaxSupport(archiveName, foreignClasses);
        if (library) {
            libraries.put(archiveName, archive);
        }
    }

    /** A library may name a Jakarta API only if it has classes for the Java EE one too, as some do for servlets. */
    private static void requireJavaxSupport(String archiveName, Map<String, byte[]> classes) throws IOException {
        Map<String, String> users = new TreeMap<>();
        classes.forEach((name, bytes) -> API.matcher(new String(bytes, StandardCharsets.ISO_8859_1)).results()
                .forEach(api -> users.putIfAbsent(api.group(), name)));
        for (Map.Entry<String, String> user : users.entrySet()) {
            if (!users.containsKey(user.getKey().replace("jakarta/", "javax/"))) {
                throw new IOException(user.getValue() + " in " + archiveName
                        + " uses Jakarta EE, and has no source to rename");
            }
        }
    }

    private static String topLevel(String entry) {
        return RenamedSources.topLevel(Relocation.original(entry.substring(prefix(entry).length())));
    }

    private static String prefix(String entry) {
        return entry.startsWith(WEB_CLASSES) ? WEB_CLASSES : "";
    }

    private void compile(Path work) throws IOException {
        List<Path> jars = new ArrayList<>();
        for (byte[] library : libraries.values()) {
            jars.add(Files.write(work.resolve("library-" + jars.size() + ".jar"), library));
        }
        compiled = sources.compile(ownClasses, jars, work);
    }

    private byte[] rewrite(byte[] archive) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        for (Map.Entry<String, byte[]> entry : Zip.read(archive).entrySet()) {
            String name = entry.getKey();
            byte[] content = entry.getValue();
            Matcher client = JAKARTA_CLIENT.matcher(name);
            if (client.find()) {
                entries.put(name.substring(0, client.start()) + javaxClient.getFileName(),
                        Files.readAllBytes(javaxClient));
            } else if (Zip.isArchive(name)) {
                entries.put(name, libraries.containsKey(name) ? content : rewrite(content));
            } else if (name.endsWith(".class") && ownClasses.contains(topLevel(name))) {
                putCompiled(name, entries);
            } else if (name.matches("(?!META-INF/maven/).*(\\.xml|\\.properties|META-INF/services/.+)")) {
                // one character for each byte, so that text in any encoding is kept
                String text = JavaxNames.inDescriptor(new String(content, StandardCharsets.ISO_8859_1));
                entries.put(JavaxNames.inText(name), text.getBytes(StandardCharsets.ISO_8859_1));
            } else {
                entries.put(name, content);
            }
        }
        return Zip.write(entries);
    }

    private void putCompiled(String name, Map<String, byte[]> entries) {
        compiled.getOrDefault(topLevel(name), Map.of()).forEach((file, bytes) -> {
            if (Relocation.isInInterceptor(name)) {
                entries.computeIfAbsent(Relocation.ofName(file), absent -> Relocation.ofClass(bytes));
            } else {
                entries.put(prefix(name) + file, bytes);
            }
        });
    }
}
