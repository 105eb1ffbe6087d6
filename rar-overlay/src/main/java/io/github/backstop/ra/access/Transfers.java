// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.ServerProperties;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.connector.move.MoveResult;
import io.github.backstop.connector.move.OperatorQueue;
import io.github.backstop.connector.move.Target;
import io.github.backstop.dlq.Reasons;
import io.github.backstop.formats.Format;
import io.github.backstop.formats.MessageDescriptorExtension;
import io.github.backstop.port.management.Descriptor;
import io.github.backstop.port.management.Transfer;
import io.github.backstop.port.management.Transfer.Action;
import io.github.backstop.port.management.TransferResult;
import io.github.backstop.port.management.TransferResult.Status;
import io.github.backstop.ra.mq.MqFailure;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Carries out an operator's request for one message with the {@link OperatorQueue}. */
final class Transfers {
    private static final String EDIT_PROPERTY = "backstop.messages.edit";
    private static final String EDIT = "edit and resend";

    /** Where an edit keeps the original, and as what. */
    record Keeping(Target queue, Descriptor descriptor) {
    }

    private Transfers() {
    }

    static String trashProblem(QueueSession session, String queue) throws MQException {
        int reason;
        try {
            session.browsing(queue);
            reason = session.getting(queue).messages().check(Target.local(queue));
        } catch (MQException e) {
            if (MqFailure.of(e).kind() == MqFailure.Kind.CONNECTION_LOST) {
                throw e;
            }
            reason = e.getReason();
        }
        if (reason == CMQC.MQRC_NONE) {
            reason = room(session.manager(), queue).map(places -> places > 0 ? CMQC.MQRC_NONE : CMQC.MQRC_Q_FULL)
                    .orElse(CMQC.MQRC_PUT_INHIBITED);
        }
        return reason == CMQC.MQRC_NONE ? "" : Reasons.describe(reason);
    }

    /** Returns how many more messages the queue takes; empty if it is put-disabled. */
    static Optional<Integer> room(MQQueueManager manager, String name) throws MQException {
        String base = MessageOrigin.resolve(manager, name);
        try {
            MQQueue queue = manager.accessQueue(base, CMQC.MQOO_INQUIRE);
            try {
                if (queue.getInhibitPut() == CMQC.MQQA_PUT_INHIBITED) {
                    return Optional.empty();
                }
                return Optional.of(Math.max(0, queue.getMaximumDepth() - queue.getCurrentDepth()));
            } finally {
                queue.close();
            }
        } catch (MQException grantedOnTheAliasAlone) {
            return Optional.of(Integer.MAX_VALUE);
        }
    }

    /** @param descriptor what a move gives the message; empty to leave it unchanged */
    static TransferResult perform(QueueSession session, MessageName name, Transfer transfer,
            Optional<Descriptor> descriptor) throws MQException {
        Target target = target(transfer);
        if (!transfer.dryRun() && !session.awaitTurn()) {
            return new TransferResult(Status.CANCELLED, "");
        }
        OperatorQueue queue = (transfer.dryRun() ? session.browsing(transfer.queue())
                : session.getting(transfer.queue())).messages();
        if ((transfer.dryRun() ? queue.locate(name) : queue.findNext(name)).isEmpty()) {
            return new TransferResult(Status.GONE, "");
        }
        boolean delete = transfer.action() == Action.DELETE;
        if (transfer.dryRun()) {
            int reason = delete ? CMQC.MQRC_NONE : queue.check(target);
            return reason == CMQC.MQRC_NONE ? new TransferResult(Status.DONE, "") : refused(transfer, reason);
        }
        MoveResult result = switch (transfer.action()) {
            case RESEND -> queue.resend(target);
            case MOVE -> queue.moveChanged(target, copy -> descriptor.ifPresent(fields -> set(copy, fields)));
            case DELETE -> queue.delete();
        };
        return result(result, transfer.action().name().toLowerCase(Locale.ROOT), transfer);
    }

    static TransferResult edit(QueueSession session, MessageName name, Transfer transfer, byte[] body,
            Optional<Keeping> keeping) throws MQException {
        if (!ServerProperties.ofThisServer().isTrue(EDIT_PROPERTY)) {
            throw new IllegalStateException("Editing is off. Set the system property " + EDIT_PROPERTY + "=true.");
        }
        if (transfer.action() != Action.RESEND || transfer.dryRun()) {
            throw new IllegalArgumentException("An edit must be a resend, and has no dry run.");
        }
        OpenQueue queue = session.getting(transfer.queue());
        Optional<BrowsedMessage> message = queue.read(name, 0);
        if (message.isEmpty()) {
            return new TransferResult(Status.GONE, "");
        }
        if (message.get().walk().isDamaged() || isSegment(message.get())) {
            return new TransferResult(Status.REFUSED, "a segment or a message with a damaged header cannot be edited");
        }
        if (keeping.isEmpty()) {
            return result(queue.messages().resendWithBody(target(transfer), body), EDIT, transfer);
        }
        AtomicBoolean targetAccepted = new AtomicBoolean();
        MoveResult result = queue.messages().resendWithBody(target(transfer), body, keeping.get().queue(), copy -> {
            targetAccepted.set(true);
            set(copy, keeping.get().descriptor());
        });
        if (result instanceof MoveResult.Refused refusal && targetAccepted.get()) {
            return new TransferResult(Status.REFUSED,
                    keeping.get().queue() + ": " + Reasons.describe(refusal.reason()));
        }
        return result(result, EDIT, transfer);
    }

    static void set(MQMessage message, Descriptor descriptor) {
        message.report = descriptor.report();
        message.expiry = descriptor.expiry();
        message.feedback = descriptor.feedback();
    }

    private static boolean isSegment(BrowsedMessage message) {
        int flags = message.walk().header(Format.MD_EXTENSION)
                .map(header -> MessageDescriptorExtension.read(header.in(message.letter().data())).messageFlags())
                .orElse(message.letter().descriptor().messageFlags);
        return (flags & (CMQC.MQMF_SEGMENT | CMQC.MQMF_LAST_SEGMENT)) != 0;
    }

    static Target target(Transfer transfer) {
        if (transfer.target().isBlank() != (transfer.action() == Action.DELETE)) {
            throw new IllegalArgumentException("A resend or move needs a target, and a delete takes none.");
        }
        return new Target(transfer.target(), transfer.targetManager(), Optional.empty());
    }

    static TransferResult result(MoveResult result, String verb, Transfer transfer) {
        if (result instanceof MoveResult.Refused refusal) {
            return refused(transfer, refusal.reason());
        }
        if (result instanceof MoveResult.Gone) {
            return new TransferResult(Status.GONE, "");
        }
        AccessMessage.TRANSFERRED.log(transfer.operator(), verb, transfer.name(), transfer.queue(),
                transfer.target().isEmpty() ? "" : " to " + target(transfer));
        return new TransferResult(Status.DONE, "");
    }

    private static TransferResult refused(Transfer transfer, int reason) {
        return new TransferResult(Status.REFUSED,
                (transfer.target().isEmpty() ? "" : target(transfer) + ": ") + Reasons.describe(reason));
    }
}
