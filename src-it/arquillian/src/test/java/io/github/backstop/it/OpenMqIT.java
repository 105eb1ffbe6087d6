// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.demo.ports.PortByJmx;
import io.github.backstop.testing.corpus.Corpus;
import io.github.backstop.testing.corpus.Order;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** OpenMQ by Payara's own adapter, of which Backstop makes one more and wraps it. */
@Tag("providers")
class OpenMqIT extends WrappedContract {
    private static final List<Order> ORDERS = Corpus.of(7, 12, "CORPUS").orders();
    private static final byte[] BINARY = {0, -1, -128, 10, 13};
    /** Text, bytes, map, stream, object, and no body. */
    private static final int KINDS = 6;
    private static final int LONGEST_DOWNLOAD = 65_536;

    @Override
    Provider provider() {
        return Providers.openMq();
    }

    @Override
    String providersLimit() {
        return "sendUndeliverableMsgsToDMQ=true;endpointExceptionRedeliveryAttempts=2";
    }

    @Override
    String providersDeadLetters() {
        return "mq.sys.dmq";
    }

    @Override
    boolean showsEnlistment() {
        return false;
    }

    @Override
    Site install(List<PortSpec> ports) {
        return super.install(Stream.concat(ports.stream(),
                Stream.of(moving("CORPUS", 1).with("initialState", "STOPPED"), moving("LISTED", 1))).toList());
    }

    @Override
    List<PlainBean> plainBeans(Provider provider) {
        return Stream.concat(super.plainBeans(provider).stream(),
                Stream.of(PlainBean.guarded("PLAIN.CORPUS", "Container"))).toList();
    }

    @Test
    void whatSendersProduceIsMovedAndResentAsItWas() throws JMSException {
        int count = sendCorpus("CORPUS");
        List<String> before = await().until(() -> jms.queues().describe("CORPUS"), found -> found.size() == count);
        PortByJmx port = new PortByJmx("CORPUS");
        PortMessages messages = new PortMessages("CORPUS");
        await().until(port::stoppedBy, "INITIAL_STATE"::equals);

        port.start();
        await().until(() -> port.number("Moved") == count);
        port.stop();
        await().until(port::state, "STOPPED"::equals);
        List<String> moved = messages.on("BACKOUT");
        moved.forEach(id -> assertThat(messages.body("BACKOUT", id)).isNotNull());
        moved.forEach(id -> messages.handle("resend", "BACKOUT", id));

        assertThat(jms.queues().describe("CORPUS")).containsExactlyInAnyOrderElementsOf(before);
        assertThat(messages.on("BACKOUT")).isEmpty();
    }

    @Test
    void withoutAPortTheInterceptorMovesItAsItWas() throws JMSException {
        int count = sendCorpus("UNREAD");
        sendCorpus("PLAIN.CORPUS");
        List<String> before = await().until(() -> jms.queues().describe("UNREAD"), found -> found.size() == count);

        assertThat(await().until(() -> jms.queues().describe("PLAIN.CORPUS.BOQ"), found -> found.size() >= count))
                .containsExactlyInAnyOrderElementsOf(before);
        await().until(() -> jms.queues().describe("PLAIN.CORPUS").isEmpty());
    }

    @Test
    void theConsoleListsSearchesDownloadsAndDeletesIt() throws Exception {
        int count = sendCorpus("LISTED");
        await().until(() -> jms.queues().describe("LISTED.BOQ").size() == count);
        ConsoleUser user = ConsoleUser.create("backstop-operator");
        user.logIn();
        String[] login = {"X-Backstop-Token", user.token()};

        List<String> listed = await().until(() -> find(user, login, ""), found -> found.size() == count);
        assertThat(listed).doesNotHaveDuplicates();
        for (String notTheSenders : List.of("never", "queue", "Description", "[B@")) {
            assertThat(find(user, login, "&text=" + encode(notTheSenders))).as(notTheSenders).isEmpty();
        }
        assertThat(find(user, login, "&text=REPLIES")).hasSize(KINDS);
        for (Order order : ORDERS) {
            List<String> found = find(user, login, "&body=" + encode("ORD-" + order.number() + ":"));
            assertThat(found).as("%s", order).hasSize(1);
            assertThat(find(user, login, "&property=" + encode("customer=" + order.customer()))).containsAll(found);
        }

        List<String> downloads = new ArrayList<>();
        for (String id : listed) {
            HttpResponse<byte[]> answer = user.get("api/failed-message/body?id=" + encode(id),
                    BodyHandlers.ofByteArray(), login);
            if (answer.statusCode() == 200) {
                downloads.add(HexFormat.of().formatHex(answer.body()));
            } else {
                assertThat(answer.body()).asString(UTF_8).contains("Downloading", "wrapped adapter");
            }
        }
        assertThat(downloads).containsExactlyInAnyOrderElementsOf(shortTextsAndBytes());

        String delete = "api/jobs/delete?queue=LISTED.BOQ&permanently=true";
        String code = json(user.post(delete + "&dryRun=true", login)).getString("confirm");
        assertThat(user.post(delete + "&confirm=" + code, login).body()).contains("\"total\":" + count);
        await().until(() -> jms.queues().describe("LISTED.BOQ").isEmpty());
        assertThat(jms.queues().describe("LISTED")).isEmpty();
    }

    /** In hex. Among them are an empty text and empty bytes. */
    private static List<String> shortTextsAndBytes() {
        Stream<String> texts = Stream.concat(Stream.of("throw €", "", ""), ORDERS.stream().map(OpenMqIT::text));
        return Stream.concat(Stream.of(BINARY), texts.filter(text -> text.length() <= LONGEST_DOWNLOAD)
                .map(text -> text.getBytes(UTF_8))).map(HexFormat.of()::formatHex).toList();
    }

    /** Returns the console's ids of the messages on LISTED.BOQ that match. */
    private static List<String> find(ConsoleUser user, String[] login, String filter) {
        JsonObject page = await().until(
                () -> json(user.get("api/failed-messages?queue=LISTED.BOQ" + filter, login)),
                answer -> filter.isEmpty() || answer.getJsonObject("search").getString("state").equals("DONE"));
        return page.getJsonArray("messages").getValuesAs((JsonObject row) -> row.getString("id"));
    }

    private static JsonObject json(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isLessThan(300);
        try (JsonReader reader = Json.createReader(new StringReader(answer.body()))) {
            return reader.readObject();
        }
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, UTF_8);
    }

    private static String text(Order order) {
        return "throw " + order.document();
    }

    /** Returns how many it has sent. The bean fails with all of them. */
    private int sendCorpus(String queue) throws JMSException {
        jms.queues().sendAllKinds(queue);
        try (Connection connection = ((OpenMqBroker) jms).factory().createConnection()) {
            Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
            BytesMessage binary = session.createBytesMessage();
            binary.writeBytes(BINARY);
            List<Message> all = new ArrayList<>(List.of(binary, session.createBytesMessage(),
                    session.createTextMessage(), session.createObjectMessage(),
                    session.createTextMessage("throw " + "x".repeat(1_000_000))));
            for (Order order : ORDERS) {
                Message message = session.createTextMessage(text(order));
                message.setStringProperty("customer", order.customer());
                message.setBooleanProperty("JMS_SUN_COMPRESS", order.urgent());
                message.setJMSCorrelationIDAsBytes(new byte[] {1, (byte) order.number()});
                all.add(message);
            }
            MessageProducer producer = session.createProducer(session.createQueue(queue));
            producer.setDisableMessageID(true);
            producer.setDeliveryDelay(1);
            for (Message message : all) {
                producer.send(message);
            }
            return KINDS + all.size();
        }
    }
}
