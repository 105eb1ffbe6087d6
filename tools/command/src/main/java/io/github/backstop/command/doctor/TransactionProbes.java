// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/** Tries what the branch completer and a server's recovery rely on. */
final class TransactionProbes {
    /** How long a queue manager gets to roll an ended branch back, once it has closed the client's handles. */
    private static final Duration BY_ITSELF = Duration.ofSeconds(2);
    private static final String ENDED = "a branch that was ended but not prepared ";
    private static final List<Integer> BACKED_OUT_ONCE = List.of(1);

    private TransactionProbes() { }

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
        Scratch.Condition returned = () -> !scratch.available().isEmpty();
        // Another connection can also roll back the branch of a client that the queue manager still takes for alive.
        boolean noticed = Scratch.await(scratch.timeout(),
                () -> returned.holds() || QueueAttributes.read(scratch.manager(), scratch.input()).consumers() == 0);
        if (Scratch.await(BY_ITSELF, returned) || !releaseEnded(scratch, returned)) {
            return ENDED + "rolls back with its connection";
        }
        return ENDED + (noticed ? "outlives its connection" : "still had its connection "
                + scratch.timeout().toSeconds() + " s after the client was killed")
                + ". Backstop rolls it back on a new one. "
                + "Only a server crash at that moment leaves the message locked (see docs/reference/transactions.md)";
    }

    /** Rolls the branch back until its message has returned, and tells whether the queue manager still knew it. */
    private static boolean releaseEnded(Scratch scratch, Scratch.Condition returned)
            throws MQException, JMSException, InterruptedException, ProbeFailure {
        try (ScratchBranch branch = new ScratchBranch(scratch)) {
            List<Integer> codes = new ArrayList<>();
            boolean released = Scratch.await(scratch.timeout(), () -> {
                codes.add(branch.rollback());
                return returned.holds();
            });
            ProbeFailure.unless(released, "the message of an ended branch stays locked, and xa_rollback on a new "
                    + "connection returns " + codes.get(codes.size() - 1));
            return codes.stream().anyMatch(code -> code != XAException.XAER_NOTA);
        }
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
