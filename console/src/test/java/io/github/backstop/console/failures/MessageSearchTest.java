// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.testing.Waits;
import java.lang.reflect.Proxy;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.MBeanServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MessageSearchTest extends Incident {
    @BeforeEach
    void port() throws Exception {
        stoppedPort("ORDERS");
    }

    @Test
    @Tag("console")
    void pagesReachEveryMessageInBothDirections() throws Exception {
        Random random = new Random(20);
        sender.put("DLQ", 1050, i -> Sender.dead(2051 + random.nextInt(3), "ORDERS", "", random.nextInt(24),
                Sender.text("letter")));
        list(MessageQuery.ALL);

        List<FailedMessage> all = new ArrayList<>();
        String cursor = "";
        do {
            MessagePage page = messages.page(MessageQuery.ALL, cursor, 64, VIEWER);
            assertThat(page.total()).isEqualTo(1050);
            assertThat(page.offset()).isEqualTo(all.size());
            if (!all.isEmpty()) {
                assertThat(messages.page(MessageQuery.ALL, page.previous(), 64, VIEWER).messages())
                        .isEqualTo(all.subList(all.size() - 64, all.size()));
            }
            all.addAll(page.messages());
            cursor = page.next();
        } while (!cursor.isEmpty());

        assertThat(Set.copyOf(all)).hasSize(1050);
        assertThat(all).extracting(FailedMessage::time).isSorted();
        assertThatThrownBy(() -> messages.page(MessageQuery.ALL, "2", 64, VIEWER)).hasMessageContaining("cursor");
        assertThatThrownBy(() -> messages.groups("LP.TYPO")).isInstanceOf(NoSuchElementException.class);
    }

    @Test
    void viewersSearchByIdCorrelationIdTimeAndProperty() throws Exception {
        sender.put("DLQ", 4, i -> {
            MQMessage message = Sender.dead(2053, "ORDERS", "", i, Sender.jms("ORDERS",
                    "<padding>" + "x".repeat(3000 * i) + "</padding><order>ORD-" + i + "</order>", "secret"));
            message.correlationId = Arrays.copyOf(("cart-" + i).getBytes(StandardCharsets.UTF_8), 24);
            return message;
        });
        List<FailedMessage> all = list(MessageQuery.ALL);
        FailedMessage third = all.get(2);

        assertThat(List.of(byIds(third.id(), ""), byIds(third.messageId().substring(3).toUpperCase(Locale.ROOT), ""),
                byIds("", "cart-2"), byIds("", third.correlationId()),
                new MessageQuery("", "DLQ", "dead_letter", "", "", "", Optional.of(third.time()),
                        Optional.of(all.get(3).time()), "", "", ""),
                MessageQuery.ALL.withContent("order=ORD-2", "", ""), MessageQuery.ALL.withContent("", "", "ord-2"),
                MessageQuery.ALL.withContent("", "", "cart-2"), MessageQuery.ALL.withContent("", "", third.id())))
                .allSatisfy(query -> assertThat(list(query, VIEWER)).containsExactly(third));
        assertThat(list(MessageQuery.ALL.withContent("order", "", ""), VIEWER)).isEqualTo(all);
    }

    @Test
    void onlyOperatorsSearchBodiesInAnyCodePageAndAtAnyOffset() throws Exception {
        byte[] ebcdic = "order ORD-7".getBytes(Charset.forName("IBM037"));
        sender.put("BOQ", Sender.text("x".repeat(8190) + "ORD-7"), Sender.message("MQSTR", 37, ebcdic),
                Sender.message("", 819, ebcdic), Sender.text("x".repeat(300_000) + "ORD-7"),
                Sender.message("MQHRF2", 1208, "damaged header, ORD-7".getBytes(StandardCharsets.UTF_8)),
                Sender.text("ORD-8"), Sender.text(""));
        MessageQuery body = MessageQuery.ALL.withContent("", "ord-7", "");
        MessageQuery anywhere = MessageQuery.ALL.withContent("", "", "ord-7");

        assertThat(list(body)).isEqualTo(list(anywhere)).isEqualTo(list(MessageQuery.ALL).subList(0, 5));
        assertThat(list(anywhere, VIEWER)).isEmpty();
        assertThatThrownBy(() -> messages.page(body, "", 10, VIEWER)).isInstanceOf(SecurityException.class);
        assertThat(messages.page(body, "", 10, OPERATOR).search().orElseThrow().scanned()).isEqualTo(7);

        run(request(Action.DELETE, new Selection.Matching(body, Optional.empty()), ""));
        assertThat(bodies("BOQ")).containsExactly("ORD-8", "");
    }

    @Test
    void whatAllIdsBeginWithSelectsNothing() throws Exception {
        sender.put("BOQ", 2, i -> {
            MQMessage reply = Sender.text("reply");
            reply.correlationId = Arrays.copyOf("AMQ QM1         \1\2".getBytes(StandardCharsets.US_ASCII), 24);
            return reply;
        });
        String shared = list(MessageQuery.ALL).get(0).messageId().substring(0, "ID:".length() + 32);

        assertThat(List.of("ID:", "414", "QM1", shared))
                .allSatisfy(text -> assertThat(list(MessageQuery.ALL.withContent("", "", text))).isEmpty());
        assertThatThrownBy(() -> byIds("id:", "")).hasMessage("messageId has nothing after ID:.");
    }

    @Test
    void aSendersOwnBinaryCorrelationIdIsFoundByItsDigits() throws Exception {
        String guid = "550e8400e29b41d4a716446655440000";
        MQMessage message = Sender.text("order");
        message.correlationId = Arrays.copyOf(HexFormat.of().parseHex(guid), 24);
        sender.put("BOQ", message, Sender.text("order"));

        assertThat(list(MessageQuery.ALL.withContent("", "", guid))).hasSize(1);
        assertThat(List.of("ID:", "0000", "4466"))
                .allSatisfy(text -> assertThat(list(MessageQuery.ALL.withContent("", "", text))).isEmpty());
    }

    @Test
    void aShortBinaryCorrelationIdIsFoundWholeWithoutItsPadding() throws Exception {
        for (String packed : List.of("12345600", "1234560001")) {
            MQMessage message = new MQMessage();
            message.correlationId = Arrays.copyOf(HexFormat.of().parseHex(packed), 24);
            sender.put("BOQ", message, Sender.text("order"));
        }

        assertThat(List.of("12345600", "ID:12345600", "1234560001"))
                .allSatisfy(text -> assertThat(list(MessageQuery.ALL.withContent("", "", text))).hasSize(1));
    }

    @Test
    void propertiesAreFoundAsJmsNamesThem() throws Exception {
        MQMessage grouped = Sender.text("without a header");
        grouped.messageFlags = CMQC.MQMF_LAST_MSG_IN_GROUP;
        grouped.groupId = Arrays.copyOf(new byte[] {9}, 24);
        sender.put("BOQ", Sender.jms("ORDERS", "<urgent dt='boolean'>1</urgent>", "a flag"),
                Sender.jms("ORDERS", "<urgent dt='i4'>1</urgent>", "a number"), grouped);
        List<FailedMessage> all = list(MessageQuery.ALL);

        assertThat(list(MessageQuery.ALL.withContent("urgent=true", "", ""))).containsExactly(all.get(0));
        assertThat(list(MessageQuery.ALL.withContent("urgent=1", "", ""))).isEqualTo(all.subList(0, 2));
        assertThat(list(MessageQuery.ALL.withContent("JMSXGroupID=ID:09" + "00".repeat(23), "", "")))
                .containsExactly(all.get(2));
    }

    @Test
    void aSearchShowsProgressAndStopsReadingWhenCancelled() throws Exception {
        sender.put("BOQ", 450, i -> Sender.text("order"));
        Semaphore batches = new Semaphore(1);
        AtomicInteger requested = new AtomicInteger();
        MBeanServer slow = (MBeanServer) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {MBeanServer.class}, (self, method, arguments) -> {
                    if (Arrays.deepToString(arguments).contains("body=order")) {
                        requested.incrementAndGet();
                        Waits.hold(batches::tryAcquire);
                    }
                    return method.invoke(MBEANS, arguments);
                });
        MessageQuery query = MessageQuery.ALL.withContent("", "order", "");
        try (FailureServices services = new FailureServices(slow, journal, directory, InstantSource.system())) {
            MessagePage page = await().until(() -> services.messages().page(query, "", 1, OPERATOR),
                    found -> requested.get() == 2 && found.search().orElseThrow().scanned() > 0);
            SearchProgress progress = page.search().orElseThrow();
            assertThat(progress.total()).isEqualTo(450).isGreaterThan(progress.scanned());
            assertThat(page.messages()).hasSize(1);
            assertThatThrownBy(() -> services.messages().cancelSearch(progress.id(), VIEWER))
                    .isInstanceOf(SecurityException.class);

            services.messages().cancelSearch(progress.id(), OPERATOR);
            batches.release(450);

            assertThat(services.messages().page(query, page.next(), 1, OPERATOR).search().orElseThrow().state())
                    .isEqualTo(JobState.CANCELLED);
            await().until(() -> network.connections() == 0);
            assertThat(requested).hasValue(2);
        }
    }

    private static MessageQuery byIds(String messageId, String correlationId) {
        return new MessageQuery("", "", "", "", messageId, correlationId, Optional.empty(), Optional.empty(), "", "",
                "");
    }
}
