// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import static io.github.backstop.description.liberty.LibertyElements.attributes;
import static io.github.backstop.description.liberty.LibertyElements.element;

import io.github.backstop.description.application.Origin.ConfigElement;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.w3c.dom.Element;

/** What the console needs besides its archive. A server that has such elements of its own keeps them. */
final class OperatorLogin {
    static final String ROLE = "backstop-operator";
    /** Liberty uses neither of two registries. */
    static final Pattern REGISTRY = Pattern.compile("\\w+Registry|quickStartSecurity|federatedRepository");
    /** With a key store, Liberty would trust no webhook on https. */
    static final ConfigElement TRUST =
            element("ssl", attributes("id", "defaultSSLConfig", "trustDefaultCerts", "true"));

    private static final String USER = "operator";

    private OperatorLogin() { }

    static List<ConfigElement> elements() {
        return List.of(element("basicRegistry", Map.of(),
                        element("user", attributes("name", USER, "password", "${" + Work.OPERATOR_PASSWORD + "}")),
                        element("group", Map.of("name", ROLE), element("member", Map.of("name", USER)))),
                // an unset variable would be taken literally, as a password that everyone knows
                element("variable", new TreeMap<>(Map.of("name", Work.OPERATOR_PASSWORD, "defaultValue", ""))));
    }

    static void add(LibertyConfiguration configuration, Work work) throws IOException, RefusedException {
        ConfigurationEdit edit = new ConfigurationEdit(configuration);
        boolean newConsole = work.changes().stream()
                .anyMatch(change -> change.isAddition() && change.object().kind() == Kind.CONSOLE);
        boolean hasOwnTrust = !configuration.named("ssl").isEmpty() || !configuration.named("keyStore").isEmpty();
        if (newConsole && !hasOwnTrust) {
            edit.add(TRUST);
        }
        if (work.variables().getOrDefault(Work.OPERATOR_PASSWORD, "").isEmpty()) {
            return;
        }
        List<Element> registries = configuration.elements().stream()
                .filter(element -> REGISTRY.matcher(element.getTagName()).matches()).toList();
        if (registries.isEmpty()) {
            for (ConfigElement element : elements()) {
                edit.add(element);
            }
        } else if (FoundObjects.children(registries, "user").stream().noneMatch(user -> user.getAttribute("name")
                .equals(USER) && user.getAttribute("password").contains(Work.OPERATOR_PASSWORD + "}"))) {
            throw new RefusedException("The server has a registry of its own, so operatorPassword would have no "
                    + "effect. Leave it out, put a user into the group " + ROLE + ", and name that one with --user.");
        }
    }
}
