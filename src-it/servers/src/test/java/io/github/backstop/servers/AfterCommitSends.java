// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.sequences.AfterCommitBean;
import io.github.backstop.servers.sequences.Pool;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A send from {@code afterCompletion} leaves at once, whatever the pool, the session and the transaction were. */
record AfterCommitSends(BeanServer product, ClientQueues queues) {

    private static final String CONTAINER = "AFTER_CONTAINER";
    private static final String OWN = "AFTER_OWN";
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
            texts.addAll(deliver(CONTAINER, pool, "delivery", "nested"));
            texts.addAll(deliver(OWN, pool, "own", "nested"));
        }
        List<String> sent = queues.texts(AfterCommitBean.SENT);
        return texts.stream().filter(text -> Collections.frequency(sent, text) != 1)
                .map(text -> Collections.frequency(sent, text) + " sends after the commit of: " + text).toList();
    }

    private List<String> deliver(String port, Pool pool, String... transactions) {
        List<String> texts = Stream.of(pool + " " + port)
                .flatMap(text -> each(text, transactions))
                .flatMap(text -> each(text, "kept", "fresh"))
                .flatMap(text -> each(text, "callback", "observer"))
                .flatMap(text -> each(text, "only-after", "also-inside"))
                .collect(Collectors.toCollection(ArrayList::new));
        texts.add(pool + " " + port + " " + transactions[0] + " kept callback last");
        // An inner commit's send outlasts the outer rollback. The discarded bean's connection must return to the pool,
        // but the manual says that it stays out on Liberty.
        if (product == BeanServer.LIBERTY || product == BeanServer.LIBERTY_JAVAX) {
            texts.add("close");
        }
        texts.add(pool + " " + port + " nested kept callback fail");
        queues.send(port, texts);
        await().until(() -> queues.depth(port) == 0);
        queues.send(port, List.of("close")); // it follows the last callback, since the port has one session
        await().until(() -> queues.depth(port) == 0);
        return texts.stream().filter(text -> !text.equals("close")).toList();
    }

    private static Stream<String> each(String text, String... words) {
        return Stream.of(words).map(word -> text + " " + word);
    }
}
