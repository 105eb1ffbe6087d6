// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.ListenerPortSettings;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestNaming;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A port on a queue or a durable subscription, whose settings a test saves as an administrator would. */
abstract class AdministeredPort {

    enum Source { QUEUE, TOPIC }

    final Site site = new Site("""
            DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(Q1) BOQNAME(BOQ)
            DEFINE QMODEL(MODEL) DEFTYPE(PERMDYN) DEFSOPT(SHARED) SHARE BOQNAME(BOQ)
            DEFINE TOPIC(NEWS) TOPICSTR('news') MDURMDL(MODEL)""");
    final Service service = new Service();
    final TestBean bean = service.bean("bean");
    ListenerPortMXBean port;
    private final TestNaming naming = TestNaming.open();
    private final AdapterLog closings = new AdapterLog("io.github.backstop");
    private Source source;

    @BeforeEach
    void configureAdapter(@TempDir Path state) {
        site.adapter().setStateDirectory(state.toString());
        site.adapter().setChannel("APP");
        site.adapter().setQueueWatchInterval("0");
    }

    @AfterEach
    void noConnectionIsLeft() {
        try (site; naming; closings) {
            site.time().resume();
            site.deactivateAll();
            await().untilAsserted(() -> {
                site.time().skip(Duration.ofSeconds(5));
                assertThat(mqsc("DISPLAY CONN(*) CHANNEL").lines().filter(line -> line.contains("CHANNEL(APP)")))
                        .hasSize(leftByIbmsClient());
            });
        }
    }

    /** A rare race in the client makes a close throw without disconnecting; see {@code KeepAliveRace}. */
    private int leftByIbmsClient() {
        return (int) closings.lines().stream().filter(line -> line.startsWith("BSTP0115W")
                && line.contains("jmsConnectionKeepAliveThreadInstance")).count();
    }

    void start(Source from, int threshold, String settings) throws IOException, ResourceException {
        start(from, threshold, settings, spec -> { });
    }

    void start(Source from, int threshold, String settings, Consumer<BackstopActivationSpec> ofBean)
            throws IOException, ResourceException {
        source = from;
        mqsc("ALTER " + (from == Source.TOPIC ? "QMODEL(MODEL)" : "QLOCAL(Q1)") + " BOTHRESH(" + threshold + ")");
        save(settings);
        Consumer<BackstopActivationSpec> values = ofBean.andThen(spec -> spec.setListenerPortJndi("lp/port"));
        port = site.activate("port", bean,
                from == Source.TOPIC ? Site.subscription("news", Site.durable("shop", "news", values)) : values);
        awaitStarted();
    }

    void awaitStarted() {
        await().untilAsserted(() -> assertThat(isStarted()).as(port.getReason()).isTrue());
    }

    boolean isStarted() {
        return port.getState().equals("STARTED") && !port.isStarting();
    }

    /** Replaces all saved values by these pairs, which spaces separate. */
    void save(String settings) {
        ListenerPortSettings object = new ListenerPortSettings();
        Pattern.compile("(\\w+)=(\\S+)").matcher(settings).results()
                .forEach(pair -> object.giveAll(Map.of(pair.group(1), pair.group(2))));
        naming.bind("lp/port", object);
    }

    String apply() {
        return port.applySettings("alice");
    }

    String sentence() {
        return port.forecast(0).outcome();
    }

    String input() {
        return source == Source.QUEUE ? "Q1" : site.queueManager().queues().stream().map(queue -> queue.name())
                .filter(name -> name.contains("MANAGED.DURABLE")).findFirst().orElseThrow();
    }

    void alter(int threshold) {
        site.queueManager().mqsc("ALTER QLOCAL('" + input() + "') BOTHRESH(" + threshold + ")");
    }

    /** Makes ports on the queue stand by, until the connection is closed. */
    MQQueueManager takeTheQueue() throws MQException {
        MQQueueManager other = new MqConnections(ConnectionSettings.of(site.adapter(), null)).baseConnection();
        other.accessQueue("Q1", CMQC.MQOO_INPUT_EXCLUSIVE);
        return other;
    }

    void cutConnections() throws IOException {
        mqsc("STOP CHANNEL(APP) MODE(FORCE) STATUS(INACTIVE)");
    }

    void send(String... bodies) throws JMSException {
        if (source == Source.TOPIC) {
            site.publish("news", bodies);
        } else {
            site.send(bodies);
        }
    }

    String mqsc(String command) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        site.queueManager().mqscPrompt(new BufferedReader(new StringReader(command + "\n")),
                new PrintStream(answer, true, StandardCharsets.UTF_8));
        return answer.toString(StandardCharsets.UTF_8);
    }
}
