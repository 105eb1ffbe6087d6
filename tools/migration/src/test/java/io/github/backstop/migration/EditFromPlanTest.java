// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The edited files follow what the plan knows about the applications. */
class EditFromPlanTest {
    private static final String SERVER = """
            <server><featureManager><feature>wmqJmsClient-2.0</feature></featureManager>
            <jmsActivationSpec id='orders/OrderBean' %s><properties.wmqJms %s/></jmsActivationSpec>%s</server>""";
    private static final String ADAPTER = "/subsystem=resource-adapters/resource-adapter=mq";
    private static final Map<String, Class<?>> BEANS = Map.of("serial", Serial.class, "wide", Wide.class,
            "plain", Plain.class);

    @MessageDriven(name = "OrderBean", activationConfig =
            @ActivationConfigProperty(propertyName = "maxPoolDepth", propertyValue = "1"))
    static class Serial { }

    @MessageDriven(name = "OrderBean", activationConfig =
            @ActivationConfigProperty(propertyName = "maxPoolDepth", propertyValue = "20"))
    static class Wide { }

    @MessageDriven(name = "OrderBean")
    static class Plain { }

    private TestInput input;

    @BeforeEach
    void prepare(@TempDir Path directory) {
        input = new TestInput(directory);
    }

    private String migrate(String file, String text, Object... entries) throws IOException {
        return input.migrate(input.write(file, text), "--ear", input.write("orders.jar", zip(entries)));
    }

    private static String sessions(String text) {
        return Pattern.compile("(maxPoolDepth|maximumSessions)\\W+(\\w+)").matcher(text).results()
                .map(found -> found.group(1) + "=" + found.group(2)).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "serial | 5  | '' | maxPoolDepth=1",
        "plain  | 5  | '' | maxPoolDepth=5",
        "plain  | 50 | '' | maxPoolDepth=10",
        "plain  | 5  | maxPoolDepth='8' | maxPoolDepth=5",
        "plain  | 5  | maxPoolDepth='2' | maxPoolDepth=2",
        "wide   | 15 | '' | maxPoolDepth=15 maximumSessions=15",
        "absent | 5  | '' | maxPoolDepth=5",
        "absent | 1  | '' | maxPoolDepth=1 maximumSessions=1",
        "plain  | 1  | maxPoolDepth='${depth}' | maxPoolDepth=depth maximumSessions=1"})
    void aBeanKeepsItsSessionsOnLiberty(String bean, int limit, String properties, String written) throws Exception {
        migrate("server.xml", SERVER.formatted("maxEndpoints='" + limit + "'", properties, ""),
                BEANS.getOrDefault(bean, EditFromPlanTest.class));

        assertThat(sessions(input.written("edited/server.xml"))).isEqualTo(written);
    }

    @Test
    void aLimitInADropInCounts() throws Exception {
        input.write("configDropins/overrides/limit.xml",
                "<server><jmsActivationSpec id='orders/OrderBean' maxEndpoints='2'/></server>");
        migrate("server.xml", SERVER.formatted("maxEndpoints='5'", "", ""), Plain.class);

        assertThat(sessions(input.written("edited/server.xml"))).isEqualTo("maxPoolDepth=2");
    }

    @Test
    void oneEnvironmentsLimitIsNotWrittenForAll() throws Exception {
        assertThat(migrate("server.xml", SERVER.formatted("maxEndpoints='${n}'", "",
                "<variable name='n' defaultValue='3'/>"), Plain.class)).contains("Keep maxPoolDepth at or below that "
                        + "limit");
        assertThat(sessions(input.written("edited/server.xml"))).isEqualTo("maxPoolDepth=10");
    }

    @ParameterizedTest
    @CsvSource({"serial, ''", "plain, maxPoolDepth=4", "wide, maximumSessions=4"})
    void aBeanKeepsItsSessionsOnWildFly(String bean, String written) throws Exception {
        migrate("mq.cli", ADAPTER + """
                :add(archive=wmq.jmsra.rar)
                /subsystem=ejb3:write-attribute(name=default-resource-adapter-name, value=mq)
                /subsystem=ejb3/strict-max-bean-instance-pool=mdb-strict-max-pool:add(max-pool-size=4)
                """, BEANS.get(bean));

        try (FileSystem jar = FileSystems.newFileSystem(input.output("edited-apps/orders.jar"))) {
            assertThat(sessions(Files.readString(jar.getPath("META-INF/jboss-ejb3.xml")).replaceAll("<[^>]*>", " ")))
                    .isEqualTo(written);
        }
    }

    private String migrateWithIbmsClasses(String elements) throws IOException {
        return migrate("server.xml", SERVER.formatted("", "", elements), Plain.class, "Any.class",
                TestInput.classNaming("com/ibm/mq/jms/MQQueue"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "'' | <classloader classProviderRef=\"backstop\"/>",
        "<classloader commonLibraryRef='a'/> | <classloader commonLibraryRef='a' classProviderRef=\"backstop\"/>",
        "<classloader classProviderRef='other'/> | <classloader classProviderRef='other,backstop'/>",
        "<classloader classProviderRef='wmqJms'/> | <classloader classProviderRef='backstop'/>"})
    void anApplicationThatNamesIbmsClassesSeesThem(String before, String after) throws Exception {
        String applications = "<application location='${server.config.dir}/orders.jar'>%s</application>"
                + "<application location='backorders.jar'/>";

        assertThat(migrateWithIbmsClasses(applications.formatted(before))).doesNotContain("BSTP2417W");
        assertThat(input.written("edited/server.xml")).contains(applications.formatted(after));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "'' | must show IBM MQ's classes to orders.jar",
        "<application location='orders.jar' classloaderRef='all'/> | must show IBM MQ's classes to orders.jar",
        "<application location='orders.jar'><classloader apiTypeVisibility='+third-party'/></application> "
                + "| Give the resourceAdapter <classloader apiTypeVisibility=\"+third-party\"/>"})
    void whatTheEditCannotDoForItIsAFinding(String elements, String finding) throws Exception {
        assertThat(migrateWithIbmsClasses(elements)).contains("BSTP2417W", finding);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void aScriptGetsTheProfileWhateverEndsItsLines(String end) throws Exception {
        String script = "# MQ\n\n" + ADAPTER + "\\\n  :add(archive=wmq.rar, \\\n  transaction-support=XATransaction)\n";
        input.migrate(input.write("mq.cli", script.replace("\n", end)), "--profile=production");

        assertThat(input.written("edited/mq.cli")).isEqualTo(
                (script + ADAPTER + "/config-properties=profile:add(value=production)\n").replace("\n", end));
    }
}
