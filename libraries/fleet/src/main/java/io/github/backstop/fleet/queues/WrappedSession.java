// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.port.management.ContentFilter;
import io.github.backstop.port.management.DeadLetterScan;
import io.github.backstop.port.management.Descriptor;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.ScannedMessage;
import io.github.backstop.port.management.Transfer;
import io.github.backstop.port.management.Transfer.Action;
import io.github.backstop.port.management.TransferResult;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What is possible behind a wrapped adapter, where a port can only list, read, resend and delete single messages. */
final class WrappedSession implements QueueSession {
    private static final int BATCH = 20;
    private static final int MAX_BODY = 65_536;

    private final PortRoute route;
    private final ListenerPortMXBean port;
    private final Map<Pass, List<ScannedMessage>> passes = new HashMap<>();
    private int position;

    private record Pass(String queue, ContentFilter filter) {
    }

    WrappedSession(PortRoute route, ListenerPortMXBean port) {
        this.route = route;
        this.port = port;
    }

    @Override
    public PortQueues describe(PortRoute described) {
        return new PortQueues(route, "", route.connection(), new QueueName(route.input(), route.input()),
                named(route.backoutQueue()).stream().toList(),
                named(route.deadLetterQueue()).filter(queue -> !queue.is(route.backoutQueue())), "");
    }

    private static Optional<QueueName> named(String name) {
        return name.isEmpty() ? Optional.empty() : Optional.of(new QueueName(name, name));
    }

    @Override
    public String baseName(String queue) {
        return queue;
    }

    @Override
    public String backoutQueue(String queue) {
        return "";
    }

    @Override
    public int depth(String queue) {
        return rows(queue, ContentFilter.NONE).size();
    }

    @Override
    public boolean seek(String queue, String name) {
        position = name.isEmpty() ? 0
                : rows(queue, ContentFilter.NONE).stream().map(ScannedMessage::name).toList().indexOf(name) + 1;
        return position > 0;
    }

    @Override
    public List<ScannedMessage> scan(String queue, ContentFilter filter) {
        List<ScannedMessage> rows = rows(queue, filter);
        int start = Math.min(position, rows.size());
        position = Math.min(start + BATCH, rows.size());
        return rows.subList(start, position);
    }

    /** A resent message is a copy with a new id, so it cannot be followed. */
    @Override
    public List<String> names(String queue, String messageId) {
        return List.of();
    }

    @Override
    public Optional<MessageContent> read(String queue, String name, int bodyBytes) {
        return find(queue, name, MAX_BODY).map(message -> message.content(bodyBytes));
    }

    @Override
    public boolean download(String queue, String name, OutputStream out) throws IOException {
        Optional<MessageContent> content = read(queue, name, Integer.MAX_VALUE);
        if (content.isPresent()) {
            // the port only describes a map
            if (!content.get().isComplete() || content.get().format().equals("map")) {
                throw route.unsupported("Downloading a map, an object, a stream or more than 64 KB");
            }
            out.write(content.get().bytes());
        }
        return content.isPresent();
    }

    @Override
    public Optional<String> export(String queue, String name, String format, OutputStream out) {
        throw route.unsupported("Export");
    }

    @Override
    public List<DeadLetterScan> scanDeadLetters(String queue, String filter) {
        throw route.unsupported("A redrive");
    }

    @Override
    public List<String> messageIds(String queue, int most) {
        throw route.unsupported("Reading a queue's ids");
    }

    /** Takes only the first, because each is a call of the port that can fail by itself. */
    @Override
    public List<TransferResult> transferAll(List<Transfer> transfers, List<Descriptor> descriptors, boolean mayShare) {
        if (!descriptors.isEmpty()) {
            throw route.unsupported("The trash queue");
        }
        return List.of(transfer(transfers.get(0)));
    }

    private TransferResult transfer(Transfer transfer) {
        if (transfer.action() != Action.DELETE && !transfer.target().equals(route.input())) {
            return new TransferResult(TransferResult.Status.REFUSED,
                    route.unsupported("Sending to a queue other than " + route.input()).getMessage());
        }
        if (find(transfer.queue(), transfer.name(), 0).isEmpty()) {
            return new TransferResult(TransferResult.Status.GONE, "");
        }
        try {
            if (!transfer.dryRun() && transfer.action() == Action.RESEND) { // the job has established the origin
                port.resendMessage(place(transfer.queue()), transfer.name(), route.input(), transfer.operator());
            } else if (!transfer.dryRun()) {
                port.handleMessage(transfer.action().name().toLowerCase(Locale.ROOT), place(transfer.queue()),
                        transfer.name(), transfer.operator());
            }
            return new TransferResult(TransferResult.Status.DONE, "");
        } catch (PortRefusedException e) {
            return new TransferResult(TransferResult.Status.REFUSED, e.getMessage());
        }
    }

    @Override
    public TransferResult edit(Transfer transfer, byte[] body) {
        throw route.unsupported("Editing");
    }

    @Override
    public TrashAccess trash() {
        throw route.unsupported("The trash queue");
    }

    @Override
    public void noteHandled(String messageId, String text, String operator) {
        // the port has done it itself
    }

    private Optional<WrappedMessage> find(String queue, String name, int bodyBytes) {
        return Optional.ofNullable(port.readMessage(place(queue), name, bodyBytes)).map(WrappedMessage::new);
    }

    private List<ScannedMessage> rows(String queue, ContentFilter filter) {
        boolean deadLetter = !queue.equals(route.backoutQueue());
        return passes.computeIfAbsent(new Pass(queue, filter), pass ->
                port.scanMessages(place(queue), WrappedRow.textsInBody(filter)).stream()
                        .map(row -> new WrappedRow(row).summary(filter, deadLetter)).toList());
    }

    private String place(String queue) {
        if (queue.equals(route.input())) {
            return "INPUT";
        }
        return queue.equals(route.backoutQueue()) ? "BACKOUT" : "DEAD_LETTER";
    }

    @Override
    public void close() {
        // each call had its own connection
    }
}
