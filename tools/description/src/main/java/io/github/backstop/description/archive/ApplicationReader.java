// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.ArchiveContents;
import io.github.backstop.description.application.ClassFile;
import io.github.backstop.description.application.Origin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reads an application from its archive, and from the bindings that a server has beside that. */
public final class ApplicationReader {
    private final String name;
    private final Map<String, ModuleFiles> deployed = new TreeMap<>();
    private Deployment deployment = Deployment.NONE;
    private Map<String, ModuleFiles> packed = Map.of();
    private ArchiveContents contents = new ArchiveContents();
    private ServerBindings serverBindings = new ServerBindings();
    private Map<String, DescribedBindings> described = Map.of();
    private Archive archive;

    public ApplicationReader(String name) {
        this.name = name;
    }

    /**
     * Reads an archive under the name that a description gives it.
     *
     * @param described by the path of each module
     * @param names     of the server's resources, to look for among the archive's strings
     */
    public static Application read(String name, Path file, Origin.Type origin,
                                   Map<String, DescribedBindings> described, Set<String> names)
            throws UnreadableInputException {
        Archive archive = new Archive(file, "");
        ApplicationReader reader = new ApplicationReader(name);
        reader.described = described;
        reader.useArchive(archive, ArchiveReader.read(file, file, archive.isModule() ? name : "", names, origin));
        return reader.read(origin);
    }

    public void useDeployment(Deployment found) {
        deployment = found;
        found.descriptors().forEach((module, files) -> deployed.computeIfAbsent(module, path ->
                new ModuleFiles(files.values().iterator().next().source().file())).descriptors.putAll(files));
    }

    public void useArchive(Archive found, ArchiveReader.Packed read) {
        archive = found;
        packed = read.modules();
        contents = read.contents();
    }

    public void useBindings(ServerBindings bindings) {
        serverBindings = bindings;
    }

    public boolean hasModules(ArchiveReader.Packed other) {
        Set<String> own = (deployed.isEmpty() ? packed : deployed).keySet();
        return !own.isEmpty() && other.modules().keySet().containsAll(own);
    }

    public Application read(Origin.Type origin) throws UnreadableInputException {
        Map<String, ModuleFiles> merged = new TreeMap<>(packed);
        for (Map.Entry<String, ModuleFiles> module : deployed.entrySet()) {
            ModuleFiles inArchive = merged.putIfAbsent(module.getKey(), module.getValue());
            if (inArchive == null && archive != null) {
                throw new UnreadableInputException(archive.fileName() + ": lacks module " + module.getKey()
                        + ", which the cell has in " + name + ". Pass the installed archive with --ear");
            } else if (inArchive != null && !deployment.archiveWins()) {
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
            List<String> own = deployment.targetsOf(module.getKey());
            module.getValue().listeners.putAll(contents.otherListeners(alone ? "" : module.getKey() + "/"));
            modules.add(new ModuleReader(name, module.getKey(), module.getValue(), own, origin,
                    described.getOrDefault(module.getKey(), DescribedBindings.NONE))
                    .read(moduleName -> serverBindings.claim(moduleName, alone), contents.skippedBeans()));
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
                throw new UnreadableInputException(module.source(), e.getMessage());
            }
        }
        return new Application(name, Optional.ofNullable(archive), modules, deployment.targets(), contents);
    }
}
