// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.resolve;

import io.github.backstop.common.property.Spelling;
import io.github.backstop.description.application.ArchiveContents;
import io.github.backstop.description.application.Components;
import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.ModuleMessaging;
import io.github.backstop.description.application.ModuleSettings;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.archive.ApplicationReader;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.archive.DescribedBindings;
import io.github.backstop.description.archive.ModuleConfig;
import io.github.backstop.description.archive.Reference;
import io.github.backstop.description.archive.Source;
import io.github.backstop.description.archive.UnreadableInputException;
import io.github.backstop.description.file.DescriptionFile;
import io.github.backstop.description.file.Problem;
import io.github.backstop.description.model.Application;
import io.github.backstop.description.model.ApplicationModule;
import io.github.backstop.description.model.Bean;
import io.github.backstop.description.model.EntryValues;
import io.github.backstop.description.plan.ApplicationPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads each application's archive with the description's bindings over its own. */
final class ArchiveScan {
    private static final Map<String, Origin.Type> ORIGINS = Map.of("", Origin.Type.ARCHIVE,
            "websphere", Origin.Type.CELL, "liberty", Origin.Type.LIBERTY, "wildfly", Origin.Type.WILDFLY);

    private final DescriptionFile file;
    private final Map<String, String> variables;
    private final DescribedResources resources;
    private final List<Problem> problems;

    /**
     * @param variables the values of those in an env-entry
     * @param problems  gets what the description says and the archives do not have
     */
    ArchiveScan(DescriptionFile file, Map<String, String> variables, DescribedResources resources,
                List<Problem> problems) {
        this.file = file;
        this.variables = variables;
        this.resources = resources;
        this.problems = problems;
    }

    static Origin.Type origin(Application application) {
        return ORIGINS.get(application.origin().toLowerCase(Locale.ROOT));
    }

    /** Returns nothing for an application with a problem. */
    Optional<ApplicationPlan> read(Application application) {
        if (application.archive().isEmpty()) {
            return Optional.of(new ApplicationPlan(application.name(), Optional.empty(), application.modules().values()
                    .stream().map(module -> bind(unseen(application, module), new ArchiveContents())).toList()));
        }
        int before = problems.size();
        Path archive = Path.of(application.archive());
        if (!Files.isRegularFile(archive)) {
            complain("there is no file " + archive + ". Build the application, or correct the path", application,
                    "archive");
        } else if (!suffix(application.archive()).equalsIgnoreCase(suffix(application.name()))) {
            complain(archive.getFileName() + " must end in " + suffix(application.name()) + ", as the application's "
                    + "name does", application, "archive");
        } else {
            return scan(application, archive).filter(any -> problems.size() == before);
        }
        return Optional.empty();
    }

    private static String suffix(String name) {
        return name.substring(Math.max(0, name.lastIndexOf('.')));
    }

    private Optional<ApplicationPlan> scan(Application application, Path archive) {
        Map<String, DescribedBindings> described = new HashMap<>();
        application.modules().forEach((path, module) -> described.put(path, bindings(application, module)));
        try {
            var read = ApplicationReader.read(application.name(), archive, origin(application), described,
                    resources.dataSources.keySet());
            compare(application, read.modules());
            return Optional.of(new ApplicationPlan(application.name(), read.archive(), read.modules().stream()
                    .map(module -> bind(module, read.contents())).toList(), read.contents(), List.of()));
        } catch (UnreadableInputException e) {
            complain(e.getMessage(), application, "archive");
            return Optional.empty();
        }
    }

    private ApplicationPlan.ModulePlan bind(ModuleConfig module, ArchiveContents contents) {
        List<ApplicationPlan.BoundReference> references = new ArrayList<>();
        for (Reference reference : module.references()) {
            String name = reference.jndiName();
            boolean ownDestination = JndiNames.isScoped(name) && contents.defined().destination(name).isPresent();
            ApplicationPlan.Target target = ownDestination ? ApplicationPlan.Target.DESTINATION
                    : resources.target(name);
            if (target != ApplicationPlan.Target.OTHER || reference.described() || !reference.mayBeAContext()
                    || name.equals(JndiNames.DEFAULT_FACTORY)) {
                references.add(new ApplicationPlan.BoundReference(reference, name, target));
            }
        }
        return new ApplicationPlan.ModulePlan(module, references);
    }

    private DescribedBindings bindings(Application application, ApplicationModule module) {
        DescribedBindings bindings = new DescribedBindings(new ArrayList<>(), new ArrayList<>());
        Source source = source(application, "modules", module.path());
        add(bindings, new Bean("", "", Map.of(), module.references(), module.environment(), ""), source);
        module.beans().values().forEach(bean ->
                add(bindings, bean, source(application, "modules", module.path(), "beans", bean.name())));
        return bindings;
    }

    private void add(DescribedBindings bindings, Bean owner, Source source) {
        owner.references().forEach((name, resource) -> bindings.references().add(new Reference(owner.name(),
                typeOf(owner), resources.destinations.containsKey(resource) ? Reference.Type.RESOURCE_ENV
                : Reference.Type.RESOURCE, name, false, resource, "", source, true)));
        owner.environment().forEach((name, value) -> bindings.entries().add(new ModuleSettings.EnvironmentEntry(
                owner.name(), JndiNames.inEnvironment(name), EntryValues.text(value, variables::get), true,
                source.file())));
    }

    private static String typeOf(Bean bean) {
        return bean.port().isEmpty() ? "session" : "message-driven";
    }

    /** Returns a module of which only the description tells. Its env-entry values need the archive. */
    private ModuleConfig unseen(Application application, ApplicationModule module) {
        Source source = source(application, "modules", module.path());
        DescribedBindings bindings = bindings(application, module);
        Map<String, String> types = new TreeMap<>();
        module.beans().forEach((name, bean) -> types.put(name, typeOf(bean)));
        List<BeanBinding> beans = module.beans().values().stream().filter(bean -> !bean.port().isEmpty())
                .map(bean -> new BeanBinding(application.name(), module.path(), bean.name(), bean.port(), "", false, "",
                        List.of(), source, "", "", Map.of())).toList();
        return new ModuleConfig(module.path(), beans, bindings.references(), Map.of(), Map.of(), Set.of(), List.of(),
                List.of(), source, new Components(types, Map.of(), Set.of(), Set.of(), Set.of(), true, List.of(),
                        ModuleSettings.NONE, ModuleMessaging.NONE));
    }

    /** A setting for a module or bean that the archive lacks would be ignored. */
    private void compare(Application application, List<ModuleConfig> scanned) {
        Map<String, ModuleConfig> modules = new TreeMap<>();
        scanned.forEach(module -> modules.put(module.path(), module));
        application.modules().forEach((path, module) -> {
            if (modules.containsKey(path)) {
                compare(application, module, modules.get(path));
            } else {
                complain(fileName(application) + " has no module " + path + ". It has " + modules.keySet(),
                        application, "modules", path);
            }
        });
    }

    private void compare(Application application, ApplicationModule module, ModuleConfig scanned) {
        Set<String> listeners = scanned.beans().stream().map(BeanBinding::bean).collect(Collectors.toSet());
        Set<String> beans = new HashSet<>(scanned.components().beans().keySet());
        beans.addAll(listeners);
        for (Bean bean : module.beans().values()) {
            if (!beans.contains(bean.name())) {
                complain(module.path() + " in " + fileName(application) + " has no bean " + bean.name()
                        + Spelling.hint(bean.name(), beans), application, "modules", module.path(), "beans",
                        bean.name());
            } else if (!bean.port().isEmpty() && !listeners.contains(bean.name())) {
                complain(bean.name() + " is no JMS listener, so it cannot have a port", application, "modules",
                        module.path(), "beans", bean.name(), "port");
            }
        }
        if (!scanned.isWeb() && !(module.references().isEmpty() && module.environment().isEmpty())) {
            complain(module.path() + " is no web module. Put its references and environment under a bean",
                    application, "modules", module.path());
        }
    }

    private static Path fileName(Application application) {
        return Path.of(application.archive()).getFileName();
    }

    private Source source(Application application, String... keys) {
        return new Source(file.path(), problem("", application, keys).line());
    }

    private void complain(String text, Application application, String... keys) {
        problems.add(problem(text, application, keys));
    }

    private Problem problem(String text, Application application, String... keys) {
        return file.problem(text, Stream.concat(Stream.of("applications", application.name()), Stream.of(keys))
                .toArray(String[]::new));
    }
}
