// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.application.EnvironmentVariable;
import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.ModuleSettings.EnvironmentEntry;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.archive.Reference;
import io.github.backstop.description.archive.Secrets;
import io.github.backstop.description.model.Application;
import io.github.backstop.description.model.ApplicationModule;
import io.github.backstop.description.model.Bean;
import io.github.backstop.description.model.EntryValues;
import io.github.backstop.description.model.Variables;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.Placeholder;
import io.github.backstop.description.plan.UniqueNames;
import io.github.backstop.description.write.Dialect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** What a description says of the applications: all that the old server knew, and their archives do not say. */
final class ApplicationEntries {
    /** A bean, or with an empty name its web module. */
    private static final class Owner {
        private final Map<String, String> references = new LinkedHashMap<>();
        private final Map<String, String> environment = new LinkedHashMap<>();
        private Map<String, String> activation = Map.of();
        private String port = "";
        private String timeout = "";
    }

    private final ServerPlan plan;
    /** By application, module and bean. */
    private final Map<String, Map<String, Map<String, Owner>>> owners = new LinkedHashMap<>();
    private final List<Placeholder> secrets = new ArrayList<>();
    private final UniqueNames variables = new UniqueNames();

    ApplicationEntries(ServerPlan plan) {
        this.plan = plan;
        for (ApplicationPlan application : plan.applications()) {
            owners.put(application.name(), new LinkedHashMap<>());
            application.modules().forEach(module -> add(application, module));
        }
    }

    private void add(ApplicationPlan application, ApplicationPlan.ModulePlan module) {
        Function<String, Owner> owner = bean -> owner(application.name(), module.module().path(), bean);
        for (ApplicationPlan.BoundReference bound : module.references()) {
            Reference reference = bound.reference();
            boolean ofTheCode = reference.source().file().toString().endsWith(".class");
            if (!ofTheCode || !bound.jndiName().equals(reference.jndiName())) {
                owner.apply(reference.bean()).references.put(JndiNames.inEnvironment(reference.name()),
                        Dialect.text(bound.jndiName()));
            }
        }
        for (EnvironmentEntry entry : module.module().components().settings().entries()) {
            // What the archive says itself stays there, so that a later release can change it.
            if (application.archive().isEmpty() || application.contents().overrides(entry)) {
                owner.apply(entry.bean()).environment.put(entry.name(), value(application, entry));
            }
        }
        module.module().components().settings().timeouts()
                .forEach((bean, seconds) -> owner.apply(bean).timeout = String.valueOf(seconds));
    }

    private String value(ApplicationPlan application, EnvironmentEntry entry) {
        if (entry.value().isEmpty() || !Secrets.holdsSecret(entry.name(), entry.value())) {
            return EntryValues.of(entry.value());
        }
        String name = variables.claim("ENTRY_" + EnvironmentVariable.nameFor(entry.name()));
        secrets.add(new Placeholder(name, ("env-entry " + entry.name() + " of " + application.name() + " "
                + entry.bean()).strip()));
        return Variables.reference(name);
    }

    /** Returns the variables that stand for the secret values of entries. */
    List<Placeholder> secrets() {
        return secrets;
    }

    void bind(BeanBinding bean, String port, Map<String, String> activation) {
        Owner owner = owner(bean.application(), bean.module(), bean.bean());
        owner.port = port;
        owner.activation = activation;
    }

    private Owner owner(String application, String module, String bean) {
        return owners.computeIfAbsent(application, name -> new LinkedHashMap<>())
                .computeIfAbsent(module, path -> new TreeMap<>()).computeIfAbsent(bean, name -> new Owner());
    }

    Map<String, Application> all() {
        Map<String, String> archives = new HashMap<>();
        plan.applications().stream().filter(one -> one.archive().isPresent())
                .forEach(one -> archives.put(one.name(), ServerPlan.archiveOf(one)));
        Map<String, Application> applications = new LinkedHashMap<>();
        owners.forEach((name, byPath) -> {
            Map<String, ApplicationModule> modules = new LinkedHashMap<>();
            byPath.forEach((path, byBean) -> modules.put(path, module(path, byBean)));
            applications.put(name, new Application(name, archives.getOrDefault(name, ""), origin(), modules));
        });
        return applications;
    }

    private static ApplicationModule module(String path, Map<String, Owner> byBean) {
        Map<String, Bean> beans = new LinkedHashMap<>();
        byBean.forEach((name, one) -> beans.put(name,
                new Bean(name, one.port, one.activation, one.references, one.environment, one.timeout)));
        beans.remove("");
        Owner web = byBean.getOrDefault("", new Owner());
        return new ApplicationModule(path, beans, web.references, web.environment);
    }

    private String origin() {
        return switch (plan.origin().type()) {
            case CELL -> "websphere";
            case LIBERTY -> "liberty";
            case WILDFLY -> "wildfly";
            case ARCHIVE -> "";
        };
    }
}
