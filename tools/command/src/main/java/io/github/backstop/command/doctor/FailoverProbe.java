// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.time.Duration;
import javax.transaction.xa.XAException;

/** Keeps a prepared branch while the operator switches the queue manager over, and commits it on the new instance. */
final class FailoverProbe {
    /** Each refused connection is a line in the queue manager's error log. */
    private static final Duration RETRY = Duration.ofSeconds(1);

    private FailoverProbe() { }

    static String run(Scratch scratch)
            throws MQException, IOException, JMSException, XAException, InterruptedException, ProbeFailure {
        long seconds = scratch.timeout().toSeconds();
        scratch.messages().put(scratch.input(), ScratchMessages.GOOD);
        try (ScratchBranch branch = new ScratchBranch(scratch)) {
            branch.receive(ScratchBranch.State.PREPARED);
        }
        scratch.operator().accept("A transaction is in doubt. Switch over or restart the queue manager within "
                + seconds + " s.");
        ProbeFailure.unless(Scratch.await(scratch.timeout(), () -> !answers(scratch)),
                "nobody ended the queue manager within " + seconds + " s (--timeout)");
        scratch.close(); // a quiescing queue manager waits for its connections
        ProbeFailure.unless(Scratch.await(scratch.timeout(), () -> isBack(scratch)),
                "no address led to the same queue manager (QMID) within " + seconds + " s");
        try (Scratch after = scratch.reconnect()) {
            TransactionProbes.commitRecovered(after, "after the failover");
        }
        return "a prepared branch outlasts the failover, and commits on a new connection";
    }

    private static boolean answers(Scratch scratch) {
        try {
            QueueAttributes.read(scratch.manager(), scratch.input());
            return true;
        } catch (MQException ended) {
            return false;
        }
    }

    private static boolean isBack(Scratch scratch) throws MQException, InterruptedException {
        try (Scratch again = scratch.reconnect()) {
            return answers(again);
        } catch (MQException notYet) {
            if (notYet.getReason() == CMQC.MQRC_NOT_AUTHORIZED) {
                throw notYet; // repeating it could lock the account
            }
            Thread.sleep(RETRY.toMillis());
            return false;
        }
    }
}
