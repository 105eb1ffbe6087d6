// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.record.RecordedCall;
import io.github.backstop.qmgr.record.Recorder;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.servers.sequences.Pool;
import io.github.backstop.servers.sequences.SubscribingBean;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** On Payara, a bean's other sessions share its kept connection, and must not end its subscription. */
record SeveralSessions(ClientQueues queues, ServerProcess server) {

    static final String PORT = "SEVERAL_SESSIONS";

    /** Returns what is wrong. */
    List<String> play() {
        for (Pool pool : Pool.values()) {
            // Payara has never followed a session whose connection was enlisted by one that is closed or has no XA.
            String second = pool == Pool.LOCAL ? "kept,subscribe" : "kept subscribe";
            for (String opening : List.of("subscribe", second, "kept,kept,subscribe")) {
                deliver(pool, opening + ",fresh,kept,kept,receive,receive fresh,fresh receive,kept receive,"
                        + "receive kept,nested-fresh receive,doomed,receive,close");
            }
        }
        List<String> violations = new ArrayList<>();
        if (connectionsAfter("kept") != 1) {
            violations.add("a nested bean has not shared its caller's connection");
        }
        if (connectionsAfter("nested-kept") != 2) {
            violations.add("a singleton's call has taken another call's connection");
        }
        server.output().lines().filter(line -> line.contains(SubscribingBean.FAILED)).forEach(violations::add);
        return violations;
    }

    /** @param keeping is taken twice, because the delivery that opens a session returns its connection */
    private long connectionsAfter(String keeping) {
        deliver(Pool.UNSHARED, keeping + "," + keeping);
        Recorder recorder = queues.recorder().start();
        deliver(Pool.UNSHARED, "nested-fresh kept,close");
        return recorder.stop().calls(call -> call.verb() == Verb.MQPUT || call.verb() == Verb.MQPUT1).stream()
                .filter(call -> !PORT.equals(call.object())).map(RecordedCall::connection).distinct().count();
    }

    private void deliver(Pool pool, String messages) {
        queues.send(PORT, Stream.of(messages.split(",")).map(steps -> pool + " " + steps).toList());
        await().until(() -> queues.depth(PORT) == 0);
    }
}
