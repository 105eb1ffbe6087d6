// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.failures.EveryAnswer.Answer;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.PrivacyRules;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.watch.Watch;
import io.github.backstop.fleet.watch.WebhookReceiver;
import io.github.backstop.formats.internal.TextCut;
import io.github.backstop.port.event.HistoryEntry;
import io.github.backstop.port.journal.JournalRecorder;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.spring.internal.Actuator;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.corpus.Corpus;
import io.github.backstop.testing.corpus.Order;
import io.github.backstop.testing.corpus.Orders;
import java.net.ConnectException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Every body starts with a random text, which the beans repeat in their exceptions and reasons. */
@Tag("console")
class PlantedTextTest extends Incident {
    private static final long SEED = 20_270_105;
    /** Letters only, because the pattern of a group drops each word with a digit. */
    private static final String PLANTED = new Random(SEED).ints(8, 'a', 'z' + 1).mapToObj(Character::toString)
            .collect(Collectors.joining());
    private static final String EDIT = "backstop.messages.edit";
    private static final List<String> STOPPED = List.of("POISON", "SERIES", "ASKS");

    @RegisterExtension
    final PrivacyRules rules = new PrivacyRules();
    private final Corpus corpus = Corpus.of(SEED, 40, "OUTAGE", "ORDERS", "REFUNDS", "POISON", "SERIES", "ASKS",
            "ORDERED", "FLOWING");
    private final Map<String, ListenerPortMXBean> ports = new LinkedHashMap<>();
    private TestServer console;

    /** Its name does not end as those of most exceptions do. */
    private static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Refusal(String text, Throwable cause) {
            super(text, cause);
        }
    }

    @BeforeEach
    void openConsole() throws Exception {
        console = new TestServer(MBEANS, journal, Files.createDirectory(directory.resolve("second")));
    }

    @AfterEach
    void closeConsole() {
        System.clearProperty(EDIT);
        console.close();
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // it computes for minutes beside three servers
    void withoutAPrivacyFileOnlyOperatorsGetIt() throws Exception {
        System.setProperty(EDIT, "true");
        stopThreePorts();
        moveAndRetry();
        storeEventsOfEarlierReleases();
        EveryAnswer application = new EveryAnswer(console);

        List<Answer> answers = application.about(subjects());

        assertThat(answers.stream().filter(answer -> isIn(answer.toViewer()))
                .map(answer -> answer.request() + ": " + around(answer.toViewer())).limit(20)).isEmpty();
        Set<String> served = answers.stream().filter(Answer::served).map(Answer::route).collect(Collectors.toSet());
        assertThat(answers.stream().filter(one -> !served.contains(one.route()) && !one.route().equals("/not-found"))
                .map(one -> one.request() + ": " + TextCut.start(one.toOperator(), 200)))
                .as("routes that no subject fits").isEmpty();
        assertThat(answers.stream().filter(answer -> isIn(answer.toOperator())).map(Answer::route).distinct())
                .contains("", "/port", "/history", "/failures", "/message", "/check", "listPorts",
                        "listHistory", "listWaitingMessages", "getFailedMessage").doesNotContain("/metrics");
        assertThat(console.send("GET /ports/LP.POISON", Http.VIEWER))
                .contains("java.sql.SQLException [SQL state 23514] at " + getClass().getName());
        ports.values().forEach(port -> assertThat(isIn(actuator(port))).as(actuator(port)).isFalse());
        assertNotificationsKeepOnlyClassCodesAndFrame();
        assertOnlyOperatorsFindIt(application);
    }

    @Test
    void aRuleGivesTheTextsToViewersButNotToTheWebhook() throws Exception {
        rules.set("allow texts-for-viewers");
        stopThreePorts();

        for (String port : STOPPED) {
            assertThat(console.send("GET /ports/LP." + port, Http.VIEWER)).contains(PLANTED);
            assertThat(actuator(ports.get(port))).contains(PLANTED);
        }
        assertNotificationsKeepOnlyClassCodesAndFrame();
    }

    @Test
    void onlyOperatorsGetTheClientsWordsAboutAPortsConnection() throws Exception {
        int unused = FreePorts.one();
        activate("REFUNDS", spec -> {
            spec.setHostName("127.0.0.1");
            spec.setPort(String.valueOf(unused));
        });
        Ports.awaitState("LP.REFUNDS", "RECOVERING");
        await().until(() -> console.send("GET /ports/LP.REFUNDS"), port -> port.contains("connecting: "));

        for (String words : List.of("JMSWMQ0018", "AMQ9204")) {
            assertOnlyOperatorsGet("LP.REFUNDS", words, "MQRC_HOST_NOT_AVAILABLE 2538");
        }
        EveryAnswer application = new EveryAnswer(console);
        assertThat(await().until(() -> application.askPage("/messages").toViewer(), page -> page.contains("2538")))
                .doesNotContain("AMQ9204");
    }

    @Test
    void onlyOperatorsGetTheClientsWordsAboutARefusedSetting() throws Exception {
        activate("ORDERS", spec -> spec.setMessageSelector("JMSPriority >"));
        await().until(Ports.port("LP.ORDERS")::getStoppedBy, "CONFIGURATION"::equals);
        journal.flush();

        for (String target : List.of("/ports/LP.ORDERS", "/ports/LP.ORDERS/history", "/check")) {
            assertThat(console.send("GET " + target)).contains("JMSWMQ");
            assertThat(console.send("GET " + target, Http.VIEWER))
                    .contains("JMSPriority > is invalid", "MQRC_SELECTOR_SYNTAX_ERROR")
                    .doesNotContainPattern("JMSWMQ\\d+:");
        }
    }

    @Test
    void onlyOperatorsGetTheClientsWordsWhenItsConsumerGivesUp() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(BOQ) PUT(DISABLED)\nALTER QLOCAL(DLQ) PUT(DISABLED)");
        deploy("ORDERS", spec -> {
            spec.setMaximumRetries("-1");
            spec.setEngine("IBM");
        }, failing());
        await().until(ports.get("ORDERS")::getStoppedBy, "NO_PLACE_FOR_MESSAGE"::equals);
        Ports.awaitState("LP.ORDERS", "STOPPED");

        assertOnlyOperatorsGet("LP.ORDERS", "JMSWMQ1080: ", "MQRC_PUT_INHIBITED 2051");
    }

    private void assertOnlyOperatorsGet(String name, String words, String reason) throws Exception {
        ListenerPortMXBean port = Ports.port(name);
        assertThat(port.getReason()).contains(words);
        assertThat(List.of(port.getStatus().get(PortStatus.PLAIN_REASON), port.getStatus().get("outline"),
                actuator(port))).allSatisfy(plain ->
                        assertThat(plain).contains(reason).containsPattern("Exception .*at [\\w.$]+\\(")
                                .doesNotContain(words));
        journal.flush();
        for (String target : List.of("/ports/" + name, "/ports/" + name + "/history", "/history?port=" + name)) {
            assertThat(console.send("GET " + target)).contains(words);
            assertThat(console.send("GET " + target, Http.VIEWER)).contains(reason).doesNotContain(words);
        }
        assertThat(console.page(name, Http.OPERATOR)).contains(words);
        assertThat(console.page(name, Http.VIEWER)).contains(reason).doesNotContain(words);
        assertThat(console.send("GET /check", Http.VIEWER)).contains(reason).doesNotContain(words);
    }

    @Test
    void aViewerStillLearnsWhyASettingWasRefused() throws Exception {
        new FakePort("LP.WRONG", "STOPPED").with("StoppedBy", "CONFIGURATION")
                .with("Reason", "retryFor=x is invalid: expected a number").in(MBEANS);
        try {
            assertThat(List.of(console.send("GET /check", Http.VIEWER), console.page("LP.WRONG", Http.VIEWER)))
                    .allSatisfy(view -> assertThat(view).contains("retryFor=x is invalid: expected a number"));
        } finally {
            MBEANS.unregisterMBean(new PortIdentity("LP.WRONG", "", "").objectName());
        }
    }

    @Test
    void hidingAPortHidesItsBeansReasonFromOperatorsToo() throws Exception {
        rules.set("hide port LP.ASKS");
        stopThreePorts();

        assertThat(shownOf("ASKS") + ports.get("ASKS").getReason()).contains("the bean asked").doesNotContain(PLANTED);
        assertThat(shownOf("POISON")).contains(PLANTED);
    }

    @Test
    void anErasureClearsWhatItsPortRemembersAndNothingElse() throws Exception {
        stopThreePorts();
        deploy("ORDERED", spec -> spec.setRetryFor("3600"), failing());
        awaitCondition("ORDERED", "RETRYING");
        ports.get("ORDERED").stop();

        for (String port : List.of("POISON", "ASKS", "ORDERED")) {
            String id = console.send("GET /ports/LP." + port + "/history").replaceAll(".*?(ID:\\w{48}).*", "$1");
            console.send("POST /erase-history?id=" + id.substring(0, 20));
            assertThat(shownOf(port)).as("after an id that only starts alike").contains(PLANTED);

            assertThat(console.send("POST /erase-history?id=" + id)).startsWith("200");

            assertThat(shownOf(port) + ports.get(port).getReason()).doesNotContain(PLANTED);
        }
        assertThat(shownOf("SERIES")).contains(PLANTED);
        assertThat(ports.get("ORDERED").getWaitingCount()).isOne();
    }

    private String shownOf(String queue) {
        journal.flush();
        String port = "LP." + queue;
        return Stream.of("/ports/" + port, "/ports/" + port + "/history", "/history?port=" + port,
                "/waiting-messages?port=" + port, "/ports/" + port + "/failures/" + first(queue))
                .map(target -> console.send("GET " + target)).collect(Collectors.joining());
    }

    private String first(String queue) {
        String failed = ports.get(queue).getLastFailedMessageId();
        return failed.isEmpty() ? corpus.of(queue).get(0).envelope().messageId() : failed;
    }

    private void stopThreePorts() throws Exception {
        deploy("POISON", spec -> spec.setMaximumRetries("1"), failing());
        deploy("SERIES", spec -> {
            spec.setMaximumRetries("-1");
            spec.setMaxSequentialDeliveryFailures("2");
        }, (message, transaction) -> {
            throw new Refusal("invalid; caused by shop.Order; for " + PLANTED, null); // only looks like a chain
        });
        deploy("ASKS", spec -> spec.setMaximumSessions("1"), (message, transaction) ->
                Ports.port("LP.ASKS").stopForMessage(message.getJMSMessageID(), "no account for " + PLANTED));
        STOPPED.forEach(port -> await().until(() -> !ports.get(port).getStoppedBy().isEmpty()
                && ports.get(port).getState().equals("STOPPED")));
    }

    private void moveAndRetry() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(SHARED) PUT(DISABLED)");
        Consumer<BackstopActivationSpec> moving = spec -> {
            spec.setMaximumRetries("-1");
            spec.setFailureDetails("true");
        };
        deploy("ORDERS", moving, failing());
        deploy("REFUNDS", moving, (message, transaction) ->
                Ports.port("LP.REFUNDS").rejectMessage(message.getJMSMessageID(), "", PLANTED + " is blocked"));
        deploy("ORDERED", spec -> spec.setRetryFor("3600"), failing());
        Consumer<BackstopActivationSpec> flowing = spec -> {
            spec.setProfile("production");
            spec.setKeepOrder("false");
        };
        deploy("FLOWING", flowing, failing());
        deploy("OUTAGE", flowing, (message, transaction) -> {
            throw new Refusal("cannot book " + PLANTED, new ConnectException("no route for " + PLANTED));
        });
        awaitDepth("BOQ", corpus.of("ORDERS").size());
        awaitDepth("DLQ", corpus.of("REFUNDS").size());
        awaitCondition("ORDERED", "RETRYING");
        awaitCondition("OUTAGE", "PAUSED");
        await().until(() -> ports.get("FLOWING").getWaitingCount() > 0);
    }

    private static TestBean.Handler failing() {
        return (message, transaction) -> {
            throw new Refusal(PLANTED + " cannot be booked", new SQLException("Violation by " + PLANTED
                    + "\n  Detail: Failing row contains (" + PLANTED + ").", "23514"));
        };
    }

    private void deploy(String queue, Consumer<BackstopActivationSpec> settings, TestBean.Handler bean)
            throws Exception {
        if (!List.of("ORDERS", "REFUNDS").contains(queue)) {
            queueManager.mqsc("DEFINE QLOCAL(" + queue + ") BOQNAME(BOQ)");
        }
        Orders.put(sender.connection(), queue, corpus.of(queue).stream().map(order -> new Order(order.number(),
                order.envelope(), order.form(), PLANTED + order.document(), order.customer(), order.urgent(),
                order.group(), order.failure())).toList());
        activate(queue, queue, settings.andThen(spec -> spec.setStateRetention("NONE")), bean);
        ports.put(queue, Ports.port("LP." + queue));
    }

    private void awaitCondition(String queue, String condition) {
        await().until(ports.get(queue)::getCondition, condition::equals);
    }

    /** These have no field for the text. */
    private void storeEventsOfEarlierReleases() {
        Stream.of("stopped: the bean asked for it, on message ID:01: %s; start it again from the console",
                "stopped after 1 failed delivery of message ID:01 (maximumRetries=1); cause: NoStock: %s at a.B.c(B:1)",
                "paused by an outage; cause: rejected by the bean: %s; attempt 1 follows after 5 s",
                "the delivery of message ID:01 was rolled back while the server was stopping (shop.Größe: %s)")
                .forEach(text -> JournalRecorder.OF_THIS_SERVER.happened("LP.ORDERS",
                        new HistoryEntry(Instant.now(), "BSTP0026W", text.replace("%s", PLANTED), "", "")));
        journal.flush();
    }

    /** Returns the job that keeps the original in the trash. The edited message fails again. */
    private String editOne() {
        FailedMessage row = list(MessageQuery.of("LP.ORDERS", "")).get(0);
        String job = jobs.editAndResend(row.id(), PLANTED.getBytes(StandardCharsets.UTF_8), "", false, OPERATOR).job();
        awaitDepth("ORDERS.TRASH", 1);
        awaitDepth("BOQ", corpus.of("ORDERS").size());
        return job;
    }

    private List<Map<String, String>> subjects() {
        String edit = editOne();
        List<FailedMessage> rows = list(MessageQuery.ALL);
        console.failures.messages().refresh();
        await().until(() -> !console.failures.messages().overview().freshness().indexing());
        String job = console.failures.jobs().start(new JobRequest(Action.RESEND, EVERYTHING, "", 0, 0, true, true),
                OPERATOR).id();
        List<Map<String, String>> subjects = new ArrayList<>(List.of(Map.of(), Map.of("id", job),
                Map.of("id", edit), Map.of("split", "true", "all", "true"), Map.of("text", "Refusal")));
        subjects.add(Map.of("id", "ID:" + HexFormat.of()
                .formatHex(queueManager.queue("ORDERS.TRASH").browse().get(0).descriptor().messageId())));
        for (String queue : ports.keySet()) {
            String port = "LP." + queue;
            subjects.add(Map.of("port", port, "name", port));
            subjects.add(Map.of("port", port, "name", port, "messageId", first(queue), "id", first(queue)));
        }
        for (FailedMessage row : rows) {
            subjects.add(Map.of("id", row.id()));
            subjects.add(Map.of("port", row.port(), "name", row.port(), "messageId", row.id(), "id", row.id(),
                    "place", row.deadLetter() ? "DEAD_LETTER" : "BACKOUT", "queue", row.queue(), "body", "100"));
        }
        return subjects;
    }

    private void assertNotificationsKeepOnlyClassCodesAndFrame() {
        try (WebhookReceiver chat = new WebhookReceiver(); Watch watch = console.watch(chat.settings(0))) {
            await().pollInSameThread().until(() -> {
                watch.runAt(Instant.now());
                return ports.keySet().stream().filter(port -> STOPPED.contains(port) || port.matches("OUTAGE|ORDERED"))
                        .allMatch(port -> chat.accepted.toString().contains("\"subject\":\"LP." + port + "\""));
            });
            assertThat(chat.accepted.toString()).doesNotContain(PLANTED)
                    .contains("\"reason\":\"java.sql.SQLException [SQL state 23514] at " + getClass().getName());
        }
    }

    private void assertOnlyOperatorsFindIt(EveryAnswer application) {
        MessageQuery text = MessageQuery.ALL.withContent("", "", PLANTED);
        assertThat(list(text, OPERATOR)).hasSameSizeAs(list(MessageQuery.ALL));
        assertThat(list(text, VIEWER)).isEmpty();
        String waiting = "GET /waiting-messages?port=LP.ORDERED&text=" + PLANTED;
        assertThat(console.send(waiting)).contains(first("ORDERED"));
        assertThat(console.send(waiting, Http.VIEWER)).startsWith("200").doesNotContain("ID:");
        assertThat(searched(PLANTED, Http.OPERATOR)).contains("STOPPING_PORT", "RETRYING", "WAITING", "IN_TRASH");
        assertThat(searched(PLANTED, Http.VIEWER)).doesNotContain("ID:");
        assertThat(searched("Refusal", Http.VIEWER)).contains("STOPPING_PORT", "RETRYING").doesNotContain(PLANTED);
        await().untilAsserted(() -> assertThat(application.askPage("/messages?text=" + PLANTED)).satisfies(answer -> {
            assertThat(answer.toOperator()).contains("ID%3A");
            assertThat(answer.toViewer()).doesNotContain("ID%3A");
        }));
    }

    private String searched(String text, Caller caller) {
        return await().until(() -> console.send("GET /search?text=" + text, caller),
                answer -> answer.contains("\"DONE\""));
    }

    private static String actuator(ListenerPortMXBean port) {
        return Actuator.endpoint(port) + " " + Actuator.health(port) + " " + Actuator.healthDetail(port);
    }

    /** Also finds it in a hexadecimal dump, in the corpus's code pages. */
    private static boolean isIn(String answer) {
        String text = answer.toLowerCase(Locale.ROOT).replace(" ", "");
        return text.contains(PLANTED) || Stream.of("UTF-8", "IBM037", "UTF-16BE").map(Charset::forName)
                .anyMatch(charset -> text.contains(HexFormat.of().formatHex(PLANTED.getBytes(charset), 0, 7)));
    }

    private static String around(String answer) {
        int at = Math.max(0, answer.indexOf(PLANTED));
        return answer.substring(Math.max(0, at - 150), at + PLANTED.length());
    }
}
