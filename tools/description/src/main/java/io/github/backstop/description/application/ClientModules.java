// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.w3c.dom.Element;

/**
 * The application clients of an EAR. They run outside the server and are not migrated, but Payara looks up their
 * references when it deploys the EAR.
 */
public final class ClientModules {
    private static final Pattern DESCRIPTOR =
            Pattern.compile("(.+)/META-INF/(glassfish-|sun-)?application-client\\.xml");
    private static final Pattern MANIFEST = Pattern.compile("(.+)/META-INF/MANIFEST\\.MF");
    private static final Pattern MAIN_CLASS = Pattern.compile("(?im)^Main-Class: *(\\S+)");
    private static final Pattern OUTSIDE_LIBRARIES = Pattern.compile("(?!lib/|.*\\.[jwr]ar/|.*-INF/).*\\.jar");
    private static final Set<TargetServer> PAYARA = Set.of(TargetServer.PAYARA);

    @SuppressWarnings("ArrayRecordComponent") // private, and never compared
    private record Descriptor(Path file, byte[] bytes) { }

    /** By module, in rising order of precedence. */
    private final Map<String, List<Descriptor>> descriptors = new HashMap<>();
    private final Map<String, String> mainClassNames = new HashMap<>();
    private final Map<String, ClassFile.Declarations> injectedClasses = new HashMap<>();
    private final Set<String> listed = new TreeSet<>();
    private final Set<String> recognised = new TreeSet<>();
    private boolean hasList;

    void addApplicationXml(Element root) {
        hasList = true;
        XmlDocuments.children(root, "module").forEach(module -> listed.addAll(XmlDocuments.texts(module, "java")));
    }

    void add(Path file, String path, byte[] bytes) {
        Matcher descriptor = DESCRIPTOR.matcher(path);
        Matcher manifest = MANIFEST.matcher(path);
        if (descriptor.matches()) {
            List<Descriptor> own = descriptors.computeIfAbsent(descriptor.group(1), module -> new ArrayList<>());
            own.add(descriptor.group(2) == null ? 0 : own.size(), new Descriptor(file, bytes));
            recognise(descriptor.group(1));
        } else if (manifest.matches()) {
            Matcher main = MAIN_CLASS.matcher(new String(bytes, StandardCharsets.UTF_8).replaceAll("\\R ", ""));
            if (main.find()) {
                mainClassNames.put(manifest.group(1), main.group(1));
                recognise(manifest.group(1));
            }
        }
    }

    void add(ClassFile.Declarations type) {
        if (!type.injections().isEmpty()) {
            injectedClasses.put(type.name(), type);
        }
    }

    private void recognise(String module) {
        if (OUTSIDE_LIBRARIES.matcher(module).matches()) {
            recognised.add(module);
        }
    }

    /** Returns their paths in the EAR. */
    public Set<String> paths() {
        return hasList ? listed : recognised;
    }

    /** Returns whether the file is a client's main class with injections, which no server makes. */
    public boolean isMainClass(Path file) {
        return paths().stream().map(mainClassNames::get).map(injectedClasses::get)
                .anyMatch(main -> main != null && main.file().equals(file));
    }

    /** @param exists whether Payara will have a resource of that global name */
    public List<Change> changes(Predicate<String> exists) {
        return paths().stream().flatMap(module -> changes(module, exists).stream()).toList();
    }

    private List<Change> changes(String module, Predicate<String> exists) {
        ClientReferences references = new ClientReferences();
        List<Path> files = new ArrayList<>();
        for (Descriptor descriptor : descriptors.getOrDefault(module, List.of())) {
            try {
                references.add(XmlDocuments.parse(new ByteArrayInputStream(descriptor.bytes())));
            } catch (IOException e) {
                return List.of(new Change(PAYARA, descriptor.file(), "cannot be read: " + e.getMessage()
                        + ". Correct it"));
            }
            files.add(descriptor.file());
        }
        ClassFile.Declarations main = injectedClasses.get(mainClassNames.get(module));
        if (main != null) {
            references.addAnnotations(main);
            files.add(main.file());
        }
        List<String> unbound = references.unbound(exists);
        if (unbound.isEmpty()) {
            return List.of();
        }
        return List.of(new Change(PAYARA, files.get(0), ClassFile.oneLine("has the application client " + module
                + ", whose references " + unbound + " Payara cannot resolve. Remove that module from the EAR, or bind "
                + "them to the server's resources in its META-INF/glassfish-application-client.xml")));
    }
}
