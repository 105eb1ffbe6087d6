// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyTable;
import io.github.backstop.connector.DestinationProperties;
import io.github.backstop.formats.internal.BuildVersion;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopListenerPort;
import io.github.backstop.ra.BackstopQueue;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.BackstopTopic;
import io.github.backstop.ra.ListenerPortSettings;
import io.github.backstop.ra.outbound.BackstopManagedConnectionFactory;
import java.beans.Introspector;
import java.beans.PropertyDescriptor;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/** Table, beans and ra.xml say the same. */
class DescriptorTest {
    private static final String VERSION = BuildVersion.text().replaceFirst(" .*", "");

    static List<Arguments> components() {
        return List.of(
                Arguments.of(BackstopResourceAdapter.class, "resourceadapter", AdapterProperties.RESOURCE_ADAPTER),
                Arguments.of(BackstopManagedConnectionFactory.class, "connection-definition",
                        AdapterProperties.CONNECTION.and(AdapterProperties.FACTORY_ONLY)),
                Arguments.of(BackstopActivationSpec.class, "activationspec", AdapterProperties.ACTIVATION_SPEC),
                Arguments.of(ListenerPortSettings.class, "adminobject", AdapterProperties.PORT_OBJECT),
                Arguments.of(BackstopListenerPort.class, "adminobject", PortFormProperties.TABLE),
                Arguments.of(BackstopQueue.class, "adminobject", DestinationProperties.QUEUE),
                Arguments.of(BackstopTopic.class, "adminobject", DestinationProperties.TOPIC));
    }

    @ParameterizedTest
    @MethodSource("components")
    void everyPropertyOfTheTableIsATextPropertyOfItsBeanAndNoOtherIs(Class<?> bean, String element,
                                                                     PropertyTable table) throws Exception {
        List<String> properties = Arrays.stream(Introspector.getBeanInfo(bean).getPropertyDescriptors())
                .filter(property -> property.getPropertyType() == String.class && property.getWriteMethod() != null)
                .map(PropertyDescriptor::getName)
                .filter(name -> bean != BackstopManagedConnectionFactory.class || !name.equals("user")).toList();
        assertThat(properties).containsExactlyInAnyOrderElementsOf(
                Stream.concat(names(table).stream(), AccessorSources.aliases(table).keySet().stream()).toList());
    }

    @ParameterizedTest
    @MethodSource("components")
    void everyPropertyIsSetAndReadUnderItsOwnName(Class<?> bean, String element, PropertyTable table)
            throws Exception {
        PropertyBean instance = (PropertyBean) bean.getConstructor().newInstance();
        for (PropertyDescriptor property : Introspector.getBeanInfo(bean).getPropertyDescriptors()) {
            if (table.find(property.getName()).isPresent()) {
                property.getWriteMethod().invoke(instance, "value of " + property.getName());
                assertThat(property.getReadMethod().invoke(instance)).isEqualTo("value of " + property.getName());
                assertThat(instance.given()).containsEntry(property.getName(), "value of " + property.getName());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("components")
    void theDescriptorDeclaresThePropertiesOfTheTableInItsOrder(Class<?> bean, String element, PropertyTable table)
            throws Exception {
        assertThat(declared(element, bean)).containsExactlyElementsOf(names(table));
    }

    /** Payara and WildFly look for the setter by its name. */
    @ParameterizedTest
    @ValueSource(classes = {ListenerPortSettings.class, BackstopListenerPort.class})
    void bothClassesOfAPortsObjectTakeTheSameProperties(Class<?> type) throws Exception {
        PropertyBean object = (PropertyBean) type.getConstructor().newInstance();
        for (String name : AdapterProperties.PORT_OBJECT.names()) {
            type.getMethod("set" + Character.toUpperCase(name.charAt(0)) + name.substring(1), String.class)
                    .invoke(object, "1");
        }

        assertThat(object.given()).containsOnlyKeys(AdapterProperties.PORT_OBJECT.names())
                .containsKeys("queueName", "otherProperties", "halfOpenAfter");
    }

    @Test
    void theDescriptorGivesNoValuesSoThatGivenAndDefaultStayApart() {
        assertThat(RaXml.text(VERSION)).doesNotContain("config-property-value");
    }

    @Test
    void theDescriptorNamesClassesThatExist() throws Exception {
        for (String element : List.of("resourceadapter-class", "managedconnectionfactory-class",
                "connectionfactory-interface", "connectionfactory-impl-class", "connection-interface",
                "connection-impl-class", "messagelistener-type", "activationspec-class", "adminobject-interface",
                "adminobject-class")) {
            String name = document().getElementsByTagName(element).item(0).getTextContent();
            assertThat(Class.forName(name)).isNotNull();
        }
    }

    @Test
    void theBuildHasWrittenTheDescriptorFromThisTable() throws Exception {
        assertThat(Files.readString(Path.of("target/descriptor/ra.xml"))).isEqualTo(RaXml.text(VERSION))
                .contains("<resourceadapter-version>" + VERSION + "</resourceadapter-version>");
    }

    @Test
    void passwordsAndWhatMayHoldThemAreConfidentialEverywhere() throws Exception {
        NodeList names = document().getElementsByTagName("config-property-name");
        for (int i = 0; i < names.getLength(); i++) {
            String name = names.item(i).getTextContent();
            Element property = (Element) names.item(i).getParentNode();
            assertThat(property.getElementsByTagName("config-property-confidential").getLength()).as(name)
                    .isEqualTo(name.matches(".*([pP]assword|(?<!other)Properties|ExitInit|SocketFactory)") ? 1 : 0);
        }
        assertThat(AdapterProperties.PASSWORD.show("secret")).isEqualTo("***");
    }

    @Test
    void theDocumentedPropertiesAreThoseOfTheTable() throws Exception {
        assertThat(Files.readString(Path.of("../docs/reference/properties.md")))
                .as("write it anew: mvn package -DskipTests -pl rar-overlay -am -Ddocs.phase=compile")
                .isEqualTo(PropertyDocumentation.text());
    }

    @Test
    void theDocumentationHasARowForEachProperty() {
        String text = PropertyDocumentation.text();
        assertThat(names(AdapterProperties.ACTIVATION_SPEC.without(IbmProperties.ACTIVATION))).allSatisfy(name ->
                assertThat(text).contains("| `" + name + "` |"));
    }

    @Test
    void theDocumentationListsThePropertiesInTiers() {
        String[] tiers = PropertyDocumentation.text().split("\n## ");

        assertThat(rows(tiers[1])).hasSize(12).isEqualTo(PropertyDocumentation.ESSENTIAL);
        assertThat(rows(tiers[2])).containsExactlyInAnyOrderElementsOf(PropertyDocumentation.FREQUENT);
        assertThat(rows(tiers[3])).doesNotContainAnyElementsOf(rows(tiers[1] + tiers[2]));
        assertThat(names(IbmProperties.ACTIVATION.and(IbmProperties.ADAPTER))).allSatisfy(name ->
                assertThat(tiers[4]).containsOnlyOnce("`" + name + "`"));
    }

    private static List<String> rows(String text) {
        return text.lines().filter(line -> line.startsWith("| `")).map(line -> line.split("`")[1]).toList();
    }

    private static List<String> names(PropertyTable table) {
        return table.definitions().stream().map(PropertyDefinition::name).toList();
    }

    private static List<String> declared(String element, Class<?> bean) throws Exception {
        Node parent = document().getElementsByTagName(element).item(0);
        while (!parent.getTextContent().contains(bean.getName())) {
            parent = parent.getNextSibling();
        }
        List<String> names = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child && child.getTagName().equals("config-property")) {
                names.add(child.getElementsByTagName("config-property-name").item(0).getTextContent());
            }
        }
        return names;
    }

    private static Document document() throws Exception {
        return DocumentBuilderFactory.newInstance().newDocumentBuilder()
                .parse(new InputSource(new StringReader(RaXml.text(VERSION))));
    }
}
