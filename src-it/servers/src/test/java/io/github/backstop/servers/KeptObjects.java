// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.record.Recorder;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.servers.sequences.KeptObjectsBean;
import io.github.backstop.servers.sequences.SubscribingBean;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What an exact ledger does not show on Payara: a kept session's queues stay open, and an abandoned one's do not. */
record KeptObjects(ClientQueues queues, int httpPort) {

    private static final String CONTAINER = "KEPT_CONTAINER";
    private static final String OWN = "KEPT_OWN";
    static final List<String> PORTS = List.of(CONTAINER, OWN, SeveralSessions.PORT);

    static Stream<String> descriptors() {
        return Stream.of(BeanDescriptors.bean(CONTAINER, KeptObjectsBean.class, "Container", "redeliveryDelay=50"),
                BeanDescriptors.bean(OWN, KeptObjectsBean.class, "Bean", "redeliveryDelay=50"),
                BeanDescriptors.bean(SeveralSessions.PORT, SubscribingBean.class, "Container", "redeliveryDelay=50"));
    }

    void verify() throws IOException, InterruptedException {
        Stream.of(KeptObjectsBean.SENT, KeptObjectsBean.READ, KeptObjectsBean.LEFT, KeptObjectsBean.LATE,
                KeptObjectsBean.ANSWERS).forEach(queue -> queues.mqsc("DEFINE QLOCAL(" + queue + ")"));
        queues.mqsc("DEFINE QLOCAL(" + KeptObjectsBean.EXCLUSIVE + ") NOSHARE");
        List<String> numbers = IntStream.range(0, 20).mapToObj(String::valueOf).toList();
        queues.send(KeptObjectsBean.READ, numbers);
        assertThat(ask(OWN, "open", 1)).containsExactly("open");

        Recorder recorder = queues.recorder().start();
        assertThat(ask(OWN, "send", 100)).containsOnly("sent");
        assertThat(ask(OWN, "instances", 1)).as("another instance would open the queue too").containsExactly("1");
        assertThat(recorder.calls(Verb.MQOPEN, KeptObjectsBean.SENT)).as("each could bind a cluster queue anew")
                .hasSize(1);
        assertThat(ask(OWN, "subscribe", 1)).containsExactly("published");
        assertThat(ask(OWN, "browse", 1)).containsExactly("20 browsed");
        assertThat(ask(OWN, "browse-late", 1)).containsExactly("browsed"); // a leak shows when the pool is counted

        assertThat(ask(CONTAINER, "receive", 1)).containsExactly("0");
        int opens = recorder.calls(Verb.MQOPEN, KeptObjectsBean.READ).size();
        assertThat(ask(CONTAINER, "receive", 19)).isEqualTo(numbers.subList(1, 20));
        assertThat(recorder.calls(Verb.MQOPEN, KeptObjectsBean.READ)).hasSize(opens);
        recorder.stop();

        assertThat(Http.get(httpPort, "/beans/careless")).isEqualTo("left");
        awaitNothingLeft();
        assertThat(ask(CONTAINER, "orphan", 1)).containsExactly("discarded");
        awaitNothingLeft();

        assertThat(ask(CONTAINER, "drop-exclusive", 3)).containsOnly("sent");
        assertThat(ask(CONTAINER, "drop-durable", 1)).containsExactly("subscribed");
        assertThat(ask(CONTAINER, "unsubscribe", 1)).containsExactly("unsubscribed");
        assertThat(ask(CONTAINER, "drop", 80)).containsOnly("sent");
        assertThat(queues.openInputCount(KeptObjectsBean.LEFT)).as("dropped consumers").isBetween(2, 59);
        queues.send(KeptObjectsBean.READ, List.of("still"));
        assertThat(ask(CONTAINER, "receive", 1)).containsExactly("still");

        assertThat(ask(CONTAINER, "send-late", 1)).containsExactly("redelivered");
        assertThat(queues.texts(KeptObjectsBean.LATE)).as("sent in transactions that have committed")
                .containsExactly("kept", "new");
        for (String port : List.of(CONTAINER, OWN)) {
            assertThat(ask(port, "discard", 1)).containsExactly("redelivered");
            awaitNothingLeft();
            assertThat(ask(port, "close", 1)).containsExactly("closed");
        }
    }

    private void awaitNothingLeft() {
        await().until(() -> queues.openInputCount(KeptObjectsBean.LEFT) + queues.depth(KeptObjectsBean.LEFT) == 0);
    }

    private List<String> ask(String port, String command, int times) {
        int before = queues.depth(KeptObjectsBean.ANSWERS);
        queues.send(port, Collections.nCopies(times, command));
        await().until(() -> queues.depth(port) == 0);
        return await().until(() -> queues.texts(KeptObjectsBean.ANSWERS), all -> all.size() == before + times)
                .subList(before, before + times);
    }
}
