// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.application.Origin;
import io.github.backstop.migration.cell.WildFlyModel.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds the settings of an adapter with which WildFly would not finish its transactions after a crash. */
final class WildFlyRecovery {
    private WildFlyRecovery() { }

    /** Each text names what is not recovered, and then the remedy. */
    static List<Origin.Note> gaps(Entry adapter, String transactions, List<Entry> resources,
                                  UnaryOperator<String> values) {
        if (transactions.matches("(?i)(No|Local)Transaction")) {
            return List.of(note(adapter, "the ports of an adapter with " + transactions + ". Give it XATransaction"));
        }
        List<Origin.Note> gaps = new ArrayList<>();
        for (Entry resource : resources) {
            if (!resource.get("class-name").endsWith("ConnectionFactoryImpl")
                    || values.apply(resource.get("enabled")).equals("false")) {
                continue;
            }
            if (values.apply(resource.get("no-recovery")).equals("true")) {
                gaps.add(note(resource, "this factory. Remove its no-recovery"));
            } else if (!hasLogin(resource)) {
                gaps.add(note(resource, "this factory. Give it recovery-username and recovery-password"));
            }
        }
        return List.copyOf(gaps);
    }

    private static boolean hasLogin(Entry factory) {
        return factory.get("recovery-elytron-enabled").equals("true") || Stream.of("recovery-username",
                "recovery-security-domain", "recovery-authentication-context", "security-domain")
                .anyMatch(name -> !factory.get(name).isEmpty());
    }

    private static Origin.Note note(Entry at, String text) {
        return new Origin.Note(at.source().file(), at.source().line(), text);
    }
}
