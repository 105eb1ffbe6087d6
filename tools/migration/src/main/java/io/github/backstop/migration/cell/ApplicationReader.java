// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.migration.application.ArchiveContents;
import io.github.backstop.migration.application.ClassFile;
import io.github.backstop.migration.application.Origin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;

/**
 * Reads an application from its archive and from the cell's {@code deployments} directory. The directory wins, since
 * that is where WebSphere saves the bindings that an administrator changes.
 */
final class ApplicationReader {
    private static final int DEEPEST = 8;

    private final String name;
    private final Map<String, ModuleFiles> deployed = new TreeMap<>();
    private final List<String> targets = new ArrayList<>();
    private final Map<String, List<String>> moduleTargets = new HashMap<>();
    private final List<Resource> resources = new ArrayList<>();
    private Map<String, ModuleFiles> packed = Map.of();
    private ArchiveContents contents = new ArchiveContents();
    private ServerBindings serverBindings = new ServerBindings();
    private Archive archive;
    private boolean archiveWins;

    ApplicationReader(String name) {
        this.name = name;
    }

    /** @param application {@code applications/shop.ear} */
    void readDeployment(Path cell, Path application) throws UnreadableCellException {
        for (Path file : CellDirectory.files(application, DEEPEST).toList()) {
            String path = application.relativize(file).toString().replace('\\', '/');
            Matcher descriptor = ModuleFiles.DESCRIPTOR.matcher(path);
            if (path.matches("(deployments/[^/]+/)?deployment\\.xml")) {
                targets(XmlFile.read(cell, file));
            } else if (path.matches("(deployments/[^/]+/)?resources\\.xml")) {
                resources.addAll(ResourceReader.read(XmlFile.read(cell, file)));
                resources.forEach(resource -> Secrets.hideResolved(resource.values()));
            } else if (descriptor.matches() && descriptor.group(1) != null && !descriptor.group(1).contains("-INF/")) {
                deployed.computeIfAbsent(descriptor.group(1).replaceFirst("^deployments/([^/]+/)?", ""),
                        module -> new ModuleFiles(CellDirectory.relative(cell, file)))
                        .descriptors.put(descriptor.group(2), Descriptor.read(cell, file));
            }
        }
    }

    private void targets(XmlElement deployment) {
        Map<String, String> byId = new HashMap<>();
        deployment.descendants("deploymentTargets").forEach(target -> {
            String path = (target.get("nodeName").isEmpty() ? "" : target.get("nodeName") + "/") + target.get("name");
            byId.put(target.get("xmi:id"), path);
            targets.add(path);
        });
        deployment.descendants("modules").forEach(module -> moduleTargets.put(module.get("uri"),
                module.children("targetMappings").map(mapping -> byId.get(mapping.get("target")))
                        .filter(Objects::nonNull).toList()));
        archiveWins = deployment.descendants("deployedObject")
                .anyMatch(object -> object.get("useMetadataFromBinaries").equals("true"));
    }

    void useArchive(Archive found, ArchiveReader.Packed read) {
        archive = found;
        packed = read.modules();
        contents = read.contents();
    }

    void useBindings(ServerBindings bindings) {
        serverBindings = bindings;
    }

    boolean hasModules(ArchiveReader.Packed other) {
        Set<String> own = (deployed.isEmpty() ? packed : deployed).keySet();
        return !own.isEmpty() && other.modules().keySet().containsAll(own);
    }

    Application read(Origin.Type origin) throws UnreadableCellException {
        Map<String, ModuleFiles> merged = new TreeMap<>(packed);
        for (Map.Entry<String, ModuleFiles> module : deployed.entrySet()) {
            ModuleFiles inArchive = merged.putIfAbsent(module.getKey(), module.getValue());
            if (inArchive == null && archive != null) {
                throw new UnreadableCellException(archive.fileName() + ": lacks module " + module.getKey()
                        + ", which the cell has in " + name + "; pass the installed archive with --ear");
            } else if (inArchive != null && !archiveWins) {
                inArchive.descriptors.putAll(module.getValue().descriptors);
            }
        }
        List<ClassFile.Declarations> libraries = merged.keySet().stream()
                .filter(path -> merged.get(path).isLibrary(path))
                .toList().stream().flatMap(path -> merged.remove(path).classes.stream()).toList();
        merged.values().forEach(module -> module.libraryClasses.addAll(libraries));
        boolean alone = archive != null && archive.isModule();
        List<ModuleConfig> modules = new ArrayList<>();
        for (Map.Entry<String, ModuleFiles> module : merged.entrySet()) {
            List<String> own = moduleTargets.getOrDefault(module.getKey(), List.of());
            module.getValue().listeners.putAll(contents.otherListeners(alone ? "" : module.getKey() + "/"));
            modules.add(new ModuleReader(name, module.getKey(), module.getValue(), own.isEmpty() ? targets : own,
                    origin).read(moduleName -> serverBindings.claim(moduleName, alone), contents.skippedBeans()));
        }
        Map<String, List<String>> bound = new HashMap<>();
        modules.forEach(module -> bound.put(module.path(), module.beans().stream().map(BeanBinding::bean).toList()));
        contents.skippedBeans().checkUnread(bound, origin);
        serverBindings.changes().forEach(contents::addChange);
        for (ModuleConfig module : modules) {
            try {
                contents.bind(alone ? "" : module.path() + "/",
                        module.components().settings().entries());
            } catch (IOException e) {
                throw new UnreadableCellException(module.source(), e.getMessage());
            }
        }
        return new Application(name, Optional.ofNullable(archive), modules, targets, resources, contents);
    }
}
