// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/** Tries what the branch completer and a server's recovery rely on. */
final class TransactionProbes {
    /** How long a queue manager gets to roll an ended branch back by itself. */
    private static final Duration BY_ITSELF = Duration.ofSeconds(2);
    private static final List<Integer> BACKED_OUT_ONCE = List.of(1);

    private TransactionProbes() { }

    /** Rolls back the branch of an earlier probe or run, and returns whether there was one. */
    static boolean rollBackLeftover(Scratch scratch) throws JMSException {
        try (ScratchBranch branch = new ScratchBranch(scratch)) {
            return branch.rollback() == XAResource.XA_OK;
        }
    }

    static String twoPhaseCommit(Scratch scratch)
            throws MQException, IOException, JMSException, XAException, ProbeFailure {
        scratch.messages().put(scratch.input(), ScratchMessages.GOOD);
        try (ScratchBranch branch = new ScratchBranch(scratch)) {
            branch.receive(ScratchBranch.State.PREPARED);
            expect("xa_commit", branch.commit(), XAResource.XA_OK);
            ProbeFailure.unless(scratch.available().isEmpty(), "the message is on the queue after xa_commit");
            expect("a repeated xa_commit", branch.commit(), XAException.XAER_NOTA);
        }
        scratch.messages().put(scratch.input(), ScratchMessages.POISON);
        try (ScratchBranch branch = new ScratchBranch(scratch)) {
            branch.receive(ScratchBranch.State.PREPARED);
            expect("xa_rollback", branch.rollback(), XAResource.XA_OK);
        }
        List<Integer> counts = scratch.available();
        ProbeFailure.unless(counts.equals(BACKED_OUT_ONCE), "after xa_rollback the backout counts were " + counts);
        return "a prepared get commits or rolls back, and a repeated commit answers XAER_NOTA";
    }

    static String recovery(Scratch scratch)
            throws MQException, IOException, JMSException, XAException, InterruptedException, ProbeFailure {
        crash(scratch, ScratchBranch.State.PREPARED);
        commitRecovered(scratch, "of a killed client");
        return "the prepared branch of a killed client is listed, and commits on a new connection";
    }

    static void commitRecovered(Scratch scratch, String which)
            throws MQException, JMSException, XAException, InterruptedException, ProbeFailure {
        try (ScratchBranch branch = new ScratchBranch(scratch)) {
            ProbeFailure.unless(branch.isListed(), "xa_recover does not list the prepared branch " + which);
            ProbeFailure.unless(scratch.available().isEmpty(), "the prepared branch does not hold its message");
            AtomicInteger code = new AtomicInteger();
            Scratch.await(scratch.timeout(), () -> {
                code.set(branch.commit());
                return code.get() == XAResource.XA_OK;
            });
            expect("xa_commit on a new connection", code.get(), XAResource.XA_OK);
            ProbeFailure.unless(!branch.isListed() && scratch.available().isEmpty(),
                    "the branch or its message is still there after xa_commit");
        }
    }

    static String cutDuringDelivery(Scratch scratch)
            throws MQException, IOException, InterruptedException, ProbeFailure {
        crash(scratch, ScratchBranch.State.ACTIVE);
        ProbeFailure.unless(Scratch.await(scratch.timeout(), () -> !scratch.available().isEmpty()),
                "the message of a killed client was still locked after " + scratch.timeout().toSeconds() + " s");
        return "a message returns when its client is killed during the delivery";
    }

    static String cutAfterEnd(Scratch scratch)
            throws MQException, IOException, JMSException, InterruptedException, ProbeFailure {
        crash(scratch, ScratchBranch.State.ENDED);
        if (Scratch.await(BY_ITSELF, () -> !scratch.available().isEmpty())) {
            return "a branch that was ended but not prepared rolls back with its connection";
        }
        try (ScratchBranch branch = new ScratchBranch(scratch)) {
            AtomicInteger code = new AtomicInteger();
            boolean released = Scratch.await(scratch.timeout(), () -> {
                code.set(branch.rollback());
                return !scratch.available().isEmpty();
            });
            ProbeFailure.unless(released, "the message of an ended branch stays locked, and xa_rollback on a new "
                    + "connection returns " + code);
        }
        return "a branch that was ended but not prepared outlives its connection. Backstop rolls it back on a new one; "
                + "only a server crash at that moment leaves the message locked (see docs/transactions.md)";
    }

    private static void crash(Scratch scratch, ScratchBranch.State state)
            throws MQException, IOException, InterruptedException, ProbeFailure {
        scratch.messages().put(scratch.input(), ScratchMessages.GOOD);
        CrashingClient.crash(scratch, state);
    }

    private static void expect(String call, int code, int expected) throws ProbeFailure {
        ProbeFailure.unless(code == expected, call + " returned " + code + " instead of " + expected);
    }
}
