// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import com.ibm.mq.MQException;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.connector.move.Move;
import io.github.backstop.connector.move.MoveResult;
import io.github.backstop.connector.move.OperatorQueue;
import io.github.backstop.connector.move.Target;
import io.github.backstop.port.management.Descriptor;
import io.github.backstop.port.management.Transfer;
import io.github.backstop.port.management.Transfer.Action;
import io.github.backstop.port.management.TransferResult;
import io.github.backstop.port.management.TransferResult.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Carries out one request for several messages of a queue, in their order, up to the first refusal. */
final class TransferBatch {
    private final List<Transfer> transfers;
    private final List<MessageName> names;
    private final List<Descriptor> descriptors;
    private final boolean mayShare;
    private final List<TransferResult> results = new ArrayList<>();

    /** @param descriptors none, or one for each move */
    TransferBatch(List<Transfer> transfers, List<MessageName> names, List<Descriptor> descriptors, boolean mayShare) {
        if (transfers.stream().map(Transfer::queue).distinct().count() != 1) {
            throw new IllegalArgumentException("Give at least one message, and only messages of one queue.");
        }
        if (!descriptors.isEmpty() && (descriptors.size() != transfers.size()
                || transfers.stream().anyMatch(transfer -> transfer.action() != Action.MOVE))) {
            throw new IllegalArgumentException("Only moves can change descriptors. Give one for each, or none.");
        }
        transfers.forEach(Transfers::target); // refuses a wrong one before any message is moved
        this.transfers = transfers;
        this.names = names;
        this.descriptors = descriptors;
        this.mayShare = mayShare;
    }

    List<TransferResult> perform(QueueSession session) throws MQException {
        boolean singly = session.hasRateLimit() || transfers.stream().anyMatch(Transfer::dryRun);
        while (results.size() < transfers.size() && !hasEnded()) {
            int next = results.size();
            if (session.hasMade(transfers.get(next))) {
                results.add(new TransferResult(Status.DONE, ""));
            } else if (singly) {
                add(Transfers.perform(session, names.get(next), transfers.get(next), descriptor(next)), session);
            } else {
                moveUpToAGap(session);
            }
        }
        return results;
    }

    private void add(TransferResult result, QueueSession session) {
        Transfer transfer = transfers.get(results.size());
        boolean exact = !names.get(results.size()).qualifier().isEmpty(); // a bare id may mean a new message later
        if (result.status() == Status.DONE && exact && !transfer.dryRun()) {
            session.made(transfer);
        }
        results.add(result);
    }

    private boolean hasEnded() {
        Status last = results.isEmpty() ? Status.DONE : results.get(results.size() - 1).status();
        return last == Status.REFUSED || last == Status.CANCELLED;
    }

    /** Moves the next messages, up to one that is not on the queue. */
    private void moveUpToAGap(QueueSession session) throws MQException {
        OperatorQueue queue = session.getting(transfers.get(0).queue()).messages();
        List<Move> moves = new ArrayList<>();
        for (int i = results.size(); i < transfers.size() && queue.locate(names.get(i)).isPresent(); i++) {
            moves.add(move(i, queue));
        }
        while (!moves.isEmpty() && !hasEnded()) {
            if (!session.awaitTurn()) {
                results.add(new TransferResult(Status.CANCELLED, ""));
                return;
            }
            List<Move> together = mayShare ? moves : moves.subList(0, 1);
            for (MoveResult result : queue.moveFirst(together, PortInputs::ofThisServer)) {
                moves.remove(0);
                Transfer transfer = transfers.get(results.size());
                add(Transfers.result(result, transfer.action().name().toLowerCase(Locale.ROOT), transfer), session);
            }
        }
        if (results.size() < transfers.size() && !hasEnded()) {
            results.add(new TransferResult(Status.GONE, ""));
        }
    }

    private Move move(int index, OperatorQueue queue) {
        Transfer transfer = transfers.get(index);
        Optional<Target> target =
                transfer.action() == Action.DELETE ? Optional.empty() : Optional.of(Transfers.target(transfer));
        return new Move(queue.seen(), target, transfer.action() == Action.MOVE,
                copy -> descriptor(index).ifPresent(fields -> Transfers.set(copy, fields)));
    }

    private Optional<Descriptor> descriptor(int index) {
        return descriptors.isEmpty() ? Optional.empty() : Optional.of(descriptors.get(index));
    }
}
