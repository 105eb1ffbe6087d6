// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.ModuleMessaging.Use;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the JNDI names by which an application reaches JMS: in code, references, activation properties and strings. */
final class JmsUses {
    private JmsUses() { }

    /** Leaves out the names of its own references, whose targets are listed instead. */
    static List<Use> of(Application application) {
        Set<Use> uses = new LinkedHashSet<>();
        Set<String> references = new HashSet<>();
        for (ModuleConfig module : application.modules()) {
            uses.addAll(module.components().messaging().uses());
            for (Reference reference : module.references()) {
                String target = reference.jndiName();
                if (!JndiNames.isScoped(target) || !target.equals(reference.name())) {
                    references.add(JndiNames.inEnvironment(reference.name()));
                }
                String type = module.components().types().getOrDefault(target, "");
                if (isDefaultFactory(target) || type.contains(".jms.")) {
                    uses.add(new Use(target, reference.source().file()));
                }
            }
            module.beans().forEach(bean -> Stream.ofNullable(bean.properties().get("connectionFactoryLookup"))
                    .forEach(name -> uses.add(new Use(name, bean.source().file()))));
        }
        application.contents().strings().files().forEach((text, file) -> {
            if (isDefaultFactory(text)) {
                uses.add(new Use(text, file));
            }
        });
        return uses.stream().filter(use -> !references.contains(use.reference())
                && (isDefaultFactory(use.name()) || !references.contains(JndiNames.inEnvironment(use.name()))))
                .toList();
    }

    private static boolean isDefaultFactory(String name) {
        return name.equals(JndiNames.DEFAULT_FACTORY) || name.equals(JndiNames.PAYARA_DEFAULT_FACTORY);
    }
}
