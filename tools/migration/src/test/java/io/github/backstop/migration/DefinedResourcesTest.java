// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.application.ClassFile;
import io.github.backstop.description.application.DestinationDefinition;
import jakarta.annotation.Resource;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The messaging resources that an application defines for itself. */
class DefinedResourcesTest {
    private static final String CLEAN = "NOTHING_FOUND NOTHING_FOUND NOTHING_FOUND";
    private static final String UNSETTLED = "FAILS_IF_CALLED FAILS_IF_CALLED FAILS_IF_CALLED";
    private static final String QUEUE = "jakarta.jms.Queue";

    @JMSDestinationDefinition(name = "java:app/in", interfaceName = "jakarta.jms.Topic", destinationName = "news")
    @JMSDestinationDefinition(name = "java:/queue/out", interfaceName = QUEUE, destinationName = "OUT",
            properties = "persistence=PERS")
    @MessageDriven(name = "Reader", mappedName = "java:app/in")
    static class Reader {
        @Resource(lookup = "java:/queue/out")
        Queue out;
    }

    @JMSConnectionFactoryDefinition(name = "java:app/cf", password = "hunter2")
    static class FactoryDefiner { }

    @MessageDriven(name = "Stranger", mappedName = "java:global/elsewhere")
    static class Stranger {
        @Resource(lookup = "java:global/elsewhere")
        Queue queue;
    }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private Path war(String definition) throws IOException {
        return input.write("a.war", zip("WEB-INF/lib/a.jar", zip(Reader.class), "WEB-INF/web.xml",
                "<web-app version='3.1'><jms-destination><name>java:app/in</name>" + definition
                        + "</jms-destination></web-app>"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jakarta", "javax"})
    void anAnnotationIsPointedAtBackstopOrMovesToTheScripts(String target) throws Exception {
        assertThat(input.migrate(input.write("a.jar", zip(Reader.class)), "--target", target))
                .contains("topicName=news", "Queue queue/out: {baseQueueName=OUT, persistence=PERS}")
                .doesNotContain("BSTP2401W");

        assertThat(input.written("wildfly.cli")).doesNotContain("java:app");
        assertThat(input.converted("a.jar", "META-INF/MANIFEST.MF")).contains("deployment.backstop.rar");
        assertThat(ClassFile.read(directory, input.converted("a.jar", TestInput.entry(Reader.class))
                .getBytes(StandardCharsets.ISO_8859_1)).orElseThrow().destinations())
                .containsExactly(new DestinationDefinition(directory, "java:app/in", target + ".jms.Topic", "backstop",
                        "", Map.of("baseTopicName", "news")));
    }

    @Test
    void aDescriptorOverridesTheAnnotation() throws Exception {
        assertThat(input.migrate(war("<destination-name>sport</destination-name>"))).contains("topicName=sport");
        assertThat(input.converted("a.war", "WEB-INF/web.xml")).contains(">backstop<", "<value>sport<");
        assertThat(input.results()).isEqualTo(CLEAN);
    }

    @ParameterizedTest
    @CsvSource({"<resource-adapter>activemq</resource-adapter>, belongs to the adapter activemq",
        "<destination-name>${topic}</destination-name>, an expression",
        "<interface-name>javax.jms.Queue</interface-name><destination-name>a-b</destination-name>, IBM MQ allows",
        "<property><name>durable</name><value>true</value></property>, the properties [durable]"})
    void aDestinationThatCannotBeCarriedOverStaysAsItIs(String definition, String reason) throws Exception {
        assertThat(input.migrate(war(definition))).contains(reason, "Topic jms/Reader").doesNotContain("BSTP2407W");
        assertThat(input.converted("a.war", "WEB-INF/web.xml")).doesNotContain("backstop");
        assertThat(input.results()).isEqualTo(UNSETTLED);
    }

    @ParameterizedTest
    @CsvSource({"META-INF/application.xml, <jms-connection-factory><name>java:app/cf</name></jms-connection-factory>",
        "META-INF/application.xml, <resource-ref><res-type>javax.jms.ConnectionFactory</res-type></resource-ref>",
        "META-INF/glassfish-resources.xml, <admin-object-resource jndi-name='jms/in'/>",
        "META-INF/shop-jms.xml, <jms-queue name='in'/>", "wmq.jmsra.rar, ''",
        "META-INF/ibmconfig/cells/c/resources.xml, <factories type='resources.jms.mqseries:MQQueue'/>"})
    void anyOtherDefinitionIsReported(String file, String element) throws Exception {
        assertThat(input.migrate(input.write("a.ear", zip(file, "<root>" + element + "</root>"))))
                .containsPattern("BSTP0703W .*" + file);
        assertThat(input.results()).isEqualTo(UNSETTLED);
    }

    @ParameterizedTest
    @ValueSource(classes = {FactoryDefiner.class, Stranger.class})
    void noScriptCreatesANameOfAnApplication(Class<?> type) throws Exception {
        assertThat(input.migrate(input.write("a.war", zip("WEB-INF/lib/a.jar", zip(type))))).doesNotContain("hunter2");
        assertThat(input.written("payara.sh")).doesNotContain("java:", "java\\:");
        assertThat(input.results()).isEqualTo(UNSETTLED);
    }

    @Test
    void aServersNameThatPayaraRefusesIsReplacedThere() throws Exception {
        input.migrate(input.write("server.xml", """
                <server><featureManager><feature>mdb-4.0</feature></featureManager>
                <jmsQueue id='q' jndiName='java:global/elsewhere'><properties.wmqJms baseQueueName='IN'/></jmsQueue>
                <jmsActivationSpec id='a/Stranger'><properties.wmqJms destinationRef='q'/></jmsActivationSpec>
                </server>"""), "--ear", input.write("a.jar", zip(Stranger.class)));

        assertThat(input.written("payara.sh")).contains("destinationLookup=migrated/java_global/elsewhere",
                " migrated/java_global/elsewhere\n");
        assertThat(input.results()).isEqualTo("FAILS_IF_CALLED NOTHING_FOUND NOTHING_FOUND");
    }
}
