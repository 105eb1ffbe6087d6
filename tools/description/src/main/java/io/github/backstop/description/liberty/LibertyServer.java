// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import io.github.backstop.description.application.LibertyFeatures;
import io.github.backstop.description.application.Origin.ConfigElement;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.write.XmlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Prints Liberty's objects as its native files. */
public final class LibertyServer {

    private LibertyServer() { }

    /** Returns server.xml. */
    public static String xml(Installation plan) {
        LibertyObjects objects = new LibertyObjects(plan);
        List<ConfigElement> elements = new ArrayList<>(List.of(LibertyElements.features(objects.features())));
        objects.resources().forEach(object -> elements.addAll(LibertyElements.of(object)));
        elements.addAll(LibertyApplications.elements(plan));
        return text(elements);
    }

    public static String jvmOptions(Installation plan) {
        return new LibertyObjects(plan).systemProperties().stream().map(property -> JvmOptions.line(property) + "\n")
                .collect(Collectors.joining());
    }

    /** Returns a file of its own, because server.xml must also work for those who have copied only the adapter. */
    public static String console(Installation plan) {
        List<ConfigElement> kept = plan.origin().liberty().elements();
        List<ConfigElement> elements = new ArrayList<>();
        elements.add(LibertyElements.features(LibertyFeatures.ofConsole(plan.namespace())));
        elements.addAll(LibertyElements.of(new LibertyObjects(plan).console()));
        if (kept.isEmpty()) {
            elements.add(OperatorLogin.TRUST); // an old Liberty keeps its own trust
        }
        if (kept.stream().anyMatch(element -> OperatorLogin.REGISTRY.matcher(element.name()).matches())) {
            return "<!-- The console. Put its users into the group " + OperatorLogin.ROLE + " of your registry. -->\n"
                    + text(elements);
        }
        elements.addAll(OperatorLogin.elements());
        return "<!-- The console. Set OPERATOR_PASSWORD in server.env for its user, operator. -->\n" + text(elements);
    }

    private static String text(List<ConfigElement> elements) {
        XmlWriter xml = new XmlWriter().open("server");
        elements.forEach(element -> LibertyElements.write(xml, element));
        return xml.finish();
    }
}
