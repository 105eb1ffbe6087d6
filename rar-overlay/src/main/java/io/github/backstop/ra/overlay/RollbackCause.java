// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.platform.recovery.DataSources;
import io.github.backstop.platform.recovery.DataSources.Note;
import io.github.backstop.platform.recovery.DatabaseFault;
import io.github.backstop.port.failure.CommitFailure;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.RootCauses;
import io.github.backstop.ra.sending.LossNotice;
import io.github.backstop.runtime.Delivery;
import io.github.backstop.runtime.retry.UnthrownFailure;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds why an endpoint's delivery rolled back: from what was thrown, then from the commit, and last from what
 * Backstop's own resources saw on the thread. Used by one thread at a time.
 */
final class RollbackCause {
    private final TransactionTrace branch; // null without a transaction
    private long began; // by the data sources' clock
    private boolean transactionLost;
    private RollbackDiagnosis diagnosis; // null unless the bean has returned in a transaction

    RollbackCause(TransactionTrace branch) {
        this.branch = branch;
    }

    void deliveryBegins() {
        began = System.nanoTime();
        diagnosis = null;
        transactionLost = false;
    }

    void transactionLost() {
        transactionLost = true;
    }

    /** Call it in the transaction. The registry may be null. */
    void beanReturned(TransactionSynchronizationRegistry registry) {
        diagnosis = RollbackDiagnosis.begin(registry, branch.secondsSinceStart());
    }

    /** Returns whether the transaction could no longer commit when the bean returned. */
    boolean wasMarkedForRollback() {
        return diagnosis != null && diagnosis.wasMarked();
    }

    /** Returns whether the server has thrown this for a JPA flush or another beforeCompletion callback. */
    boolean isFailedFlush(Throwable thrown) {
        return diagnosis != null
                && diagnosis.failedStep(branch, thrown).equals(Optional.of(CommitFailure.BEFORE_PREPARE));
    }

    /**
     * Gives the delivery the cause to show, and returns the exception by which the port is to judge it, or null.
     *
     * @param thrown      by the container, or null
     * @param ownConsumer whether the {@link LossNotice} was cleared for this delivery
     */
    Throwable explain(Delivery delivery, Throwable thrown, boolean ownConsumer) {
        Throwable failure = thrown != null || diagnosis == null ? thrown : diagnosis.unthrown().orElse(null);
        Optional<CommitFailure> commit = diagnosis == null ? Optional.empty() : diagnosis.failedStep(branch, failure);
        boolean caught = diagnosis != null && commit.isEmpty();
        // after the bean and its flush, a server's exception only follows from what a resource has seen
        boolean fromServer = diagnosis != null && !commit.equals(Optional.of(CommitFailure.BEFORE_PREPARE));
        boolean hasReason = RootCauses.givesReason(failure) && !followsFromLoss(failure);
        Note note = hasReason && !fromServer ? null : DataSources.failureSince(began)
                .or(() -> hasReason || caught ? Optional.empty() : suppressedRefusal(failure)).orElse(null);

        Throwable noted = note == null ? null : note.failure();
        delivery.diagnosed(diagnosis == null ? FailureCause.of(noted) : diagnosis.cause(branch, failure, noted));

        boolean refused = note != null && note.fault() == DatabaseFault.REFUSED;
        // the server's exception may only repeat the loss of a connection, or that the bean has asked for a rollback
        boolean repeats = hasReason ? note != null && !refused : caught && diagnosis.wasMarked();
        Throwable own = repeats ? null : failure;
        Throwable judged = ownConsumer ? LossNotice.explain(own) : own;
        // a refusal that the bean has caught was another transaction's, so it is only shown
        return note == null || (caught && refused) ? judged : new UnthrownFailure(note, judged);
    }

    /** A bean that catches the real failure gets this from {@code setRollbackOnly}, which finds no transaction. */
    private boolean followsFromLoss(Throwable thrown) {
        return transactionLost && RootCauses.chain(thrown).stream()
                .anyMatch(link -> link instanceof IllegalStateException && link.getCause() == null);
    }

    /** WildFly attaches the answer of any driver in this way. */
    private static Optional<Note> suppressedRefusal(Throwable thrown) {
        return RootCauses.chain(thrown).stream().flatMap(link -> Stream.of(link.getSuppressed()))
                .filter(RootCauses::givesReason).findFirst().map(answer -> new Note(DatabaseFault.REFUSED, answer));
    }
}
