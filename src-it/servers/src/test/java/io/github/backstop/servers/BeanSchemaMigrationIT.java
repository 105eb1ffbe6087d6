// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.application.XmlDocuments;
import io.github.backstop.description.payara.AsadminCommands;
import io.github.backstop.migration.cell.Cell;
import io.github.backstop.migration.plan.Planner;
import io.github.backstop.migration.plan.ServerPlan;
import io.github.backstop.servers.migrated.CopyBean;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Element;

/**
 * Adds each element that the schema allows for a message-driven bean to a clean application. The plan or the verdict
 * must change, unless the element is harmless. The schemas are those in Payara's installation, which is not started.
 */
@Tag("tools")
class BeanSchemaMigrationIT {
    /** The elements by the reason why they are harmless. */
    private static final Map<String, String> HARMLESS = Map.of(
            "only a label", "description display-name icon",
            "the container applies it from the copy's descriptor, whatever the adapter", "transaction-type "
                    + "timeout-method timer around-invoke around-timeout post-construct pre-destroy security-role-ref "
                    + "security-identity",
            "it stays in the copy's descriptor, and is no messaging resource", "env-entry ejb-ref ejb-local-ref "
                    + "service-ref persistence-context-ref persistence-unit-ref data-source mail-session "
                    + "context-service managed-executor managed-scheduled-executor managed-thread-factory");
    /** The contents of those elements for which a word would not do. */
    private static final Map<String, String> CONTENTS = Map.of(
            "message-destination-type", "jakarta.jms.Topic",
            "transaction-type", "Bean",
            "activation-config", "<%1$s><%1$s-name>maxPoolDepth</%1$s-name><%1$s-value>1</%1$s-value></%1$s>"
                    .formatted("activation-config-property"));

    private static final List<Element> DEFINITIONS = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeAll
    static void readSchemas() throws IOException {
        for (String name : List.of("ejb-jar_4_0", "jakartaee_10", "jakartaee_web_services_client_2_0")) {
            try (InputStream in = Files.newInputStream(Site.server("payara")
                    .resolve("glassfish/lib/schemas/" + name + ".xsd"))) {
                DEFINITIONS.addAll(XmlDocuments.children(XmlDocuments.parse(in), "complexType|group"));
            }
        }
    }

    static Stream<Object[]> elements() {
        List<Element> all = elementsOf("message-driven-beanType").toList();
        assertThat(all).extracting(one -> one.getAttribute("name"))
                .contains(String.join(" ", HARMLESS.values()).split(" ", -1));
        return all.stream().map(one -> new Object[] {one.getAttribute("name"), sample(one)});
    }

    private static Stream<Element> elementsOf(String definition) {
        return DEFINITIONS.stream().filter(one -> one.getAttribute("name").equals(definition.replaceFirst(".*:", "")))
                .flatMap(BeanSchemaMigrationIT::elementsIn);
    }

    private static Stream<Element> elementsIn(Element parent) {
        return XmlDocuments.children(parent, "element|group|sequence|choice").stream()
                .flatMap(child -> switch (child.getLocalName()) {
                    case "element" -> Stream.of(child);
                    case "group" -> elementsOf(child.getAttribute("ref"));
                    default -> elementsIn(child);
                });
    }

    /** Returns the element with its required children. */
    private static String sample(Element element) {
        String name = element.getAttribute("name");
        String children = elementsOf(element.getAttribute("type"))
                .filter(child -> !child.getAttribute("minOccurs").equals("0")).map(BeanSchemaMigrationIT::sample)
                .collect(Collectors.joining());
        String text = name.equals("interface-name") ? "jakarta.jms.Queue" : "other";
        return "<%1$s>%2$s</%1$s>".formatted(name, CONTENTS.getOrDefault(name, children.isEmpty() ? text : children));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("elements")
    void anElementHasAnEffectOrIsHarmless(String name, String element) throws Exception {
        String bean = "<ejb-name>Copy</ejb-name><ejb-class>" + CopyBean.class.getName() + "</ejb-class>";
        String clean = result(bean);
        String changed = result(bean.replaceFirst("<%1$s>.*</%1$s>".formatted(name), "") + element);

        assertThat(clean).startsWith("[NOTHING_FOUND, NOTHING_FOUND, NOTHING_FOUND]");
        HARMLESS.entrySet().stream().filter(one -> List.of(one.getValue().split(" ", -1)).contains(name)).findFirst()
                .ifPresentOrElse(reason -> assertThat(changed).as(reason.getKey()).isEqualTo(clean),
                        () -> assertThat(changed).isNotEqualTo(clean));
    }

    private String result(String bean) throws Exception {
        ServerPlan plan = Planner.of(Cell.read(new Archive().classes("", CopyBean.class).text("META-INF/ejb-jar.xml",
                "<ejb-jar version='4.0'><enterprise-beans><message-driven>" + bean
                        + "</message-driven></enterprise-beans></ejb-jar>").write(directory.resolve("a.jar")))).get(0);
        return plan.verdicts().stream().map(verdict -> verdict.result()).toList() + " "
                + AsadminCommands.of(plan.installation());
    }
}
