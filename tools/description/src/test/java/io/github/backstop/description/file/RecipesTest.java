// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.description.model.Description;
import io.github.backstop.description.model.Port;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.PoisonExplanation;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestServer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads each recipe of the guide as backstop.yaml, runs its MQSC, and starts a real port with its settings. */
class RecipesTest {
    private static final Path DOCS = Path.of("../../docs");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```$");

    @TempDir
    private Path directory;
    private final TestServer server = new TestServer();
    private final BackstopResourceAdapter adapter = new BackstopResourceAdapter();
    private final TestBean bean = TestBean.transacted("orders", (message, transaction) -> { });
    private EmbeddedQueueManager queueManager;

    /** The first is the page's introduction, which has what all recipes assume. */
    private static List<String> sections() throws IOException {
        return List.of(Files.readString(DOCS.resolve("guide/recipes.md")).split("(?m)^## ", -1));
    }

    private static List<String> blocks(String text, String language) {
        return BLOCK.matcher(text).results().filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2)).toList();
    }

    static Stream<Named<String>> recipes() throws IOException {
        return sections().stream().skip(1).map(recipe -> Named.of(recipe.lines().findFirst().orElseThrow(), recipe));
    }

    private static String recipe(String heading) throws IOException {
        return sections().stream().filter(section -> section.startsWith(heading)).findFirst().orElseThrow();
    }

    @BeforeEach
    void start() throws Exception {
        queueManager = EmbeddedQueueManager.named("QM1").mqsc(blocks(sections().get(0), "").get(0)).start();
        adapter.setHostName("127.0.0.1");
        adapter.setPort(String.valueOf(queueManager.port()));
        adapter.setStateDirectory(directory.toString());
        adapter.start(server);
    }

    @AfterEach
    void stop() {
        adapter.stop();
        queueManager.close();
        server.close();
    }

    private Description read(String ports) throws IOException {
        String file = blocks(sections().get(0), "yaml").get(0) + ports;
        return DescriptionFile.read(Files.writeString(directory.resolve("backstop.yaml"), file)).description();
    }

    /** The adapter's address takes the place of the factory's, and the queue or topic is named directly. */
    private ListenerPortMXBean deploy(String recipe) throws Exception {
        Description description = read(blocks(recipe, "yaml").get(0));
        Port port = description.ports().values().iterator().next();
        Map<String, String> settings = new HashMap<>(description.activation(port));
        settings.putAll(port.properties());
        settings.keySet().removeAll(List.of("connectionFactoryLookup", "destinationLookup", "hostName", "port"));
        queueManager.mqsc(blocks(recipe, "").get(0));
        BackstopActivationSpec spec = new BackstopActivationSpec();
        spec.setResourceAdapter(adapter);
        spec.giveAll(settings);
        adapter.endpointActivation(bean, spec);
        ListenerPortMXBean deployed = Ports.awaitState(port.name(), settings.getOrDefault("initialState", "STARTED"));
        // A port is also STOPPED before it has read its settings.
        await().until(() -> !deployed.isStarting());
        return deployed;
    }

    private void send(String body, String region) throws Exception {
        MQConnectionFactory factory = new MQConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setHostName("127.0.0.1");
        factory.setPort(queueManager.port());
        try (JMSContext context = factory.createContext()) {
            context.createProducer().setProperty("region", region).send(context.createQueue("ORDERS"), body);
        }
    }

    @ParameterizedTest
    @MethodSource("recipes")
    @Tag("slow")
    void aRecipesPortForecastsWhatThePageQuotes(String recipe) throws Exception {
        String quoted = recipe.lines().filter(line -> line.startsWith("> ")).findFirst().orElseThrow().substring(2);

        PoisonExplanation forecast = deploy(recipe).explain();

        assertThat(forecast.getOutcome() + forecast.getSteps()).contains(quoted);
    }

    @Test
    void aPortThatStartsLaterLeavesItsMessagesUntilThen() throws Exception {
        send("order", "EU");

        ListenerPortMXBean port = deploy(recipe("Deploy a bean now"));

        assertThat(port.getStoppedBy()).isEqualTo("INITIAL_STATE");
        assertThat(bean.bodies()).isEmpty();
        port.start("alice");
        await().until(() -> bean.bodies().equals(List.of("order")));
    }

    @Test
    void aSelectorLeavesTheOtherMessagesOnTheQueue() throws Exception {
        send("from Boston", "US");
        send("from Bremen", "EU");

        deploy(recipe("Read only some messages"));

        await().until(() -> !bean.bodies().isEmpty() && queueManager.queue("ORDERS").isSettledAt(1));
        assertThat(bean.bodies()).containsExactly("from Bremen");
    }

    @Test
    void theOtherPagesExamplesOfPortsAreValid() throws IOException {
        for (String page : List.of("guide/settings.md", "reference/retries.md", "reference/topics.md",
                "reference/listener-ports.md")) {
            List<String> examples = blocks(Files.readString(DOCS.resolve(page)), "yaml");
            assertThat(examples).as(page).isNotEmpty();
            for (String example : examples) {
                assertThat(read(example).ports()).as(page).hasSize(1);
            }
        }
    }
}
