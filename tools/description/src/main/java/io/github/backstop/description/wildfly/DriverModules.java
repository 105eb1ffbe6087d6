// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import io.github.backstop.description.archive.UnreadableInputException;
import io.github.backstop.description.archive.XmlFile;
import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.write.Quoting;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The modules that hold JDBC drivers. Each set of jars gets a module of its own, which is never changed or deleted, so
 * that a running server keeps its classes and each earlier configuration still boots.
 */
record DriverModules(Path directory) {
    private static final String DESCRIPTOR = "module.xml";

    /** Returns whether Backstop has made the module, or the script of an earlier release. */
    static boolean isOwn(String module) {
        return module.startsWith("backstop.") || module.startsWith("migrated.");
    }

    /** Returns none if the module is not in a usual place. */
    List<Path> jars(String module) throws RefusedException {
        for (Path root : List.of(directory, directory.resolve("system/layers/base"))) {
            Path slot = slot(root, module);
            if (Files.isRegularFile(slot.resolve(DESCRIPTOR))) {
                try {
                    return XmlFile.read(root, slot.resolve(DESCRIPTOR)).descendants("resource-root")
                            .map(jar -> slot.resolve(jar.get("path"))).filter(Files::isRegularFile).toList();
                } catch (UnreadableInputException e) {
                    throw new RefusedException("WildFly's module " + module + " cannot be read: " + e.getMessage());
                }
            }
        }
        return List.of();
    }

    private static Path slot(Path root, String module) {
        String[] nameAndSlot = module.split(":", 2);
        return root.resolve(nameAndSlot[0].replace('.', '/')).resolve(nameAndSlot.length > 1 ? nameAndSlot[1] : "main");
    }

    /** Returns the module's name. A module counts only once it has its descriptor, which is written last. */
    String install(String pool, List<Path> jars) throws IOException {
        String module = "backstop." + pool.replaceAll("\\W", "_") + ".v" + checksum(jars);
        Path slot = slot(directory, module);
        if (Files.exists(slot.resolve(DESCRIPTOR))) {
            return module;
        }
        StringBuilder roots = new StringBuilder();
        Set<String> names = new HashSet<>();
        for (Path jar : jars) {
            String name = jar.getFileName().toString();
            while (!names.add(name)) {
                name = "_" + name;
            }
            PrivateFiles.copy(jar, slot.resolve(name));
            roots.append("    <resource-root path=\"").append(Quoting.xml(name)).append("\"/>\n");
        }
        PrivateFiles.write(slot.resolve(DESCRIPTOR), """
                <module xmlns="urn:jboss:module:1.9" name="%s">
                  <resources>
                %s  </resources>
                  <dependencies>
                    <module name="java.se"/>
                  </dependencies>
                </module>
                """.formatted(module, roots));
        return module;
    }

    private static String checksum(List<Path> jars) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Path jar : jars) {
            Files.copy(jar, all);
        }
        return UUID.nameUUIDFromBytes(all.toByteArray()).toString().replace("-", "").substring(0, 12);
    }
}
