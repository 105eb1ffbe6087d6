// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.bcel.classfile.ClassFormatException;
import org.apache.bcel.classfile.Constant;
import org.apache.bcel.classfile.ConstantClass;
import org.apache.bcel.classfile.ConstantPool;

/**
 * Finds the packages that an application's modules use and its archive lacks, such as those of a shared library. The
 * classes of its libraries do not count, because they name much that they can do without.
 */
final class Libraries {
    private static final Pattern BEAN = Pattern.compile("/ejb/(MessageDriven|Stateless|Stateful|Singleton);");
    private static final Pattern PLATFORM = Pattern.compile("(java|javax|jakarta|jdk|sun|com/sun|org/(w3c|xml|ietf|omg"
            + "|eclipse/microprofile))/.*");
    private static final Pattern IN_WILDFLY = Pattern.compile("org/(jboss|wildfly|hibernate|slf4j"
            + "|apache/(commons/logging|logging/log4j))(/.*)?");
    /** What Payara may show an application: its own libraries, and the JDBC drivers that were added to it. */
    private static final Pattern MAYBE_IN_PAYARA = Pattern.compile("(fish/payara|org/(glassfish|eclipse/persistence"
            + "|hibernate/validator|postgresql)|com/(fasterxml|hazelcast|ibm/db2|microsoft/sqlserver)|oracle)/.*");
    /** The bytes before a class file's constant pool. */
    private static final int HEADER = 8;

    private final Set<String> defined = new HashSet<>();
    private final Set<String> classes = new HashSet<>();
    private final Set<String> modules = new HashSet<>();
    /** By nested archive: the first file that uses each package. */
    private final Map<String, Map<String, Path>> used = new TreeMap<>();
    private final Map<String, Path> persistenceProviders = new TreeMap<>();
    /** The classes of an embedded resource adapter are not read, and its application sees them. */
    private boolean hasAdapter;

    void entry(String prefix, String entry) {
        if (entry.endsWith(".class")) {
            String name = entry.replaceAll("^(WEB-INF/classes|META-INF/versions/\\d+)/|\\.class$", "");
            classes.add(name);
            defined.add(packageOf(name));
        }
        hasAdapter |= entry.endsWith(".rar");
        if (entry.equals("META-INF/ejb-jar.xml") || entry.startsWith("WEB-INF/")) {
            modules.add(prefix);
        }
    }

    void add(Path file, String prefix, byte[] classFile) {
        if (prefix.matches("(.*/)?lib/[^/]*/")) {
            return;
        }
        if (!modules.contains(prefix) && BEAN.matcher(new String(classFile, StandardCharsets.ISO_8859_1)).find()) {
            modules.add(prefix);
        }
        for (String name : classesIn(classFile)) {
            use(file, prefix, name);
        }
    }

    /** Notes the class that a persistence.xml names as its provider. */
    void provider(Path file, String className) {
        if (!className.isEmpty()) {
            persistenceProviders.putIfAbsent(className, file);
        }
    }

    boolean has(String className) {
        return classes.contains(className.replace('.', '/'));
    }

    boolean isUsed(String packagePath) {
        return used.entrySet().stream()
                .anyMatch(archive -> modules.contains(archive.getKey()) && archive.getValue().containsKey(packagePath));
    }

    boolean hasPackageOf(String className) {
        return defined.contains(packageOf(className.replace('.', '/')));
    }

    /** Returns those of the servers that certainly cannot supply a class which the archive lacks. */
    Set<TargetServer> lacking(String className, Set<TargetServer> servers) {
        String name = className.replace('.', '/');
        if (hasAdapter || PLATFORM.matcher(name).matches()) {
            return Set.of();
        }
        return servers.stream().filter(server -> switch (server) {
            case PAYARA -> !MAYBE_IN_PAYARA.matcher(name).matches();
            case WILDFLY -> !IN_WILDFLY.matcher(name).matches();
            case LIBERTY -> true;
        }).collect(Collectors.toSet());
    }

    private Stream<Change> missingProviders(Set<TargetServer> servers) {
        return persistenceProviders.keySet().stream()
                .filter(name -> !hasPackageOf(name))
                .map(name -> new Change(servers.stream().filter(server -> !name.startsWith(
                        server == TargetServer.WILDFLY ? "org.hibernate." : "org.eclipse.persistence."))
                        .collect(Collectors.toSet()), persistenceProviders.get(name), "names the provider "
                        + ClassFile.oneLine(name) + ", which the new server does not have. Remove that line, or add "
                        + "the provider").onServer())
                .filter(change -> !change.servers().isEmpty());
    }

    private void use(Path file, String prefix, String name) {
        if (name.contains("/") && !PLATFORM.matcher(name).matches() && !ApiUsage.isVendor(name)) {
            used.computeIfAbsent(prefix, key -> new TreeMap<>()).putIfAbsent(packageOf(name), file);
        }
    }

    private static List<String> classesIn(byte[] classFile) {
        List<String> names = new ArrayList<>();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile))) {
            in.skipNBytes(HEADER);
            ConstantPool pool = new ConstantPool(in);
            for (Constant constant : pool.getConstantPool()) {
                if (constant instanceof ConstantClass type) {
                    names.add(type.getBytes(pool).replaceAll("^\\[+L|;$", ""));
                }
            }
        } catch (IOException | ClassFormatException damaged) {
            // the conversion reports that
        }
        return names;
    }

    private static String packageOf(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    /** Returns one change for each file that is the first to use a package which these servers lack. */
    List<Change> missing(Set<TargetServer> servers) {
        record Use(Path file, Set<TargetServer> lacking) { }

        Map<Use, List<String>> missing = new LinkedHashMap<>();
        used.forEach((prefix, packages) -> packages.forEach((name, file) -> {
            Set<TargetServer> lacking = EnumSet.copyOf(servers);
            lacking.removeIf(server -> server == TargetServer.WILDFLY && IN_WILDFLY.matcher(name).matches());
            if (modules.contains(prefix) && !defined.contains(name) && !lacking.isEmpty()) {
                missing.computeIfAbsent(new Use(file, lacking), key -> new ArrayList<>())
                        .add(name.replace('/', '.').replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " "));
            }
        }));
        return Stream.concat(missing.entrySet().stream().map(one -> new Change(one.getKey().lacking(),
                one.getKey().file(), "uses the packages " + one.getValue() + ", which the archive does not have. Add "
                        + "their library to it, or to the new server").whenCalled()),
                missingProviders(servers)).toList();
    }
}
