// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.sequences.AfterCommitBean;
import io.github.backstop.servers.sequences.Pool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A send from {@code afterCompletion} leaves at once, whatever the pool, the session and the transaction were. */
record AfterCommitSends(BeanServer product, ClientQueues queues) {

    private static final String CONTAINER = "AFTER_CONTAINER";
    private static final String OWN = "AFTER_OWN";
    private static final String CLOSE = "close";
    static final List<String> PORTS = List.of(CONTAINER, OWN);

    static Stream<String> descriptors() {
        return Stream.of(BeanDescriptors.bean(CONTAINER, AfterCommitBean.class, "Container", "redeliveryDelay=50"),
                BeanDescriptors.bean(OWN, AfterCommitBean.class, "Bean", "redeliveryDelay=50"));
    }

    /** Returns what is wrong. */
    List<String> play() {
        queues.mqsc("DEFINE QLOCAL(" + AfterCommitBean.SENT + ")");
        queues.mqsc("DEFINE QLOCAL(" + AfterCommitBean.EARLIER + ")");
        List<String> texts = new ArrayList<>();
        for (Pool pool : Pool.values()) {
            texts.addAll(deliverEachWay(CONTAINER, pool, "delivery", "nested"));
            texts.addAll(deliverEachWay(OWN, pool, "own", "nested"));
        }
        return faultsOf(texts);
    }

    /** The callback must share its transaction's connection, which is the pool's last. Nobody else may have one. */
    List<String> playWithFullPools() {
        if (isLiberty()) {
            return List.of(); // its pool has the connection back before the callbacks
        }
        List<String> texts = new ArrayList<>();
        for (Pool pool : Pool.values()) {
            List<String> messages = new ArrayList<>(List.of("hold " + pool + " " + (product.poolSize() - 1),
                    pool + " own fresh callback also-inside full"));
            if (pool != Pool.LOCAL) { // without XA, a pool shares no connection that has an open session
                messages.add(pool + " own fresh callback left-open full");
            } else if (product.isPayara()) { // only there has the thread no transaction after a rollback
                messages.add(pool + " own fresh callback also-inside rolled-back full");
            }
            deliver(OWN, messages);
            texts.addAll(messages.subList(1, messages.size()));
        }
        return faultsOf(texts);
    }

    private List<String> faultsOf(List<String> texts) {
        List<String> sent = queues.texts(AfterCommitBean.SENT);
        return texts.stream().filter(text -> Collections.frequency(sent, text) != 1)
                .map(text -> Collections.frequency(sent, text) + " sends after the commit of: " + text).toList();
    }

    private List<String> deliverEachWay(String port, Pool pool, String... transactions) {
        List<String> texts = Stream.of(pool + " " + port)
                .flatMap(text -> each(text, transactions))
                .flatMap(text -> each(text, "kept", "fresh"))
                .flatMap(text -> each(text, "callback", "observer"))
                .flatMap(text -> each(text, "only-after", "also-inside", "closed-late"))
                .collect(Collectors.toCollection(ArrayList::new));
        texts.add(pool + " " + port + " " + transactions[0] + " kept callback last");
        // An inner commit's send outlasts the outer rollback. The discarded bean's connection must return to the pool,
        // but the manual says that it stays out on Liberty.
        if (isLiberty()) {
            texts.add(CLOSE);
        }
        texts.add(pool + " " + port + " nested kept callback fail");
        deliver(port, texts);
        return texts.stream().filter(text -> !text.equals(CLOSE)).toList();
    }

    private void deliver(String port, List<String> texts) {
        // The port has one session, so the last callback and the first close are over when the second one is.
        for (List<String> messages : List.of(texts, List.of(CLOSE, CLOSE))) {
            queues.send(port, messages);
            await().atMost(Duration.ofMinutes(5)).until(() -> queues.depth(port) == 0);
        }
    }

    private boolean isLiberty() {
        return product == BeanServer.LIBERTY || product == BeanServer.LIBERTY_JAVAX;
    }

    private static Stream<String> each(String text, String... words) {
        return Stream.of(words).map(word -> text + " " + word);
    }
}
