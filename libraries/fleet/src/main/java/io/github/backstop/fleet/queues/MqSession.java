// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.port.management.ContentFilter;
import io.github.backstop.port.management.DeadLetterScan;
import io.github.backstop.port.management.Descriptor;
import io.github.backstop.port.management.QueueAccessMXBean;
import io.github.backstop.port.management.ScannedMessage;
import io.github.backstop.port.management.Transfer;
import io.github.backstop.port.management.TransferResult;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A session of the adapter on IBM MQ. */
final class MqSession implements QueueSession {
    private static final int CHUNK = 256 * 1024;

    private final QueueAccessMXBean access;
    private final String id;
    private QueueAccessMXBean.QueueManagerInfo manager;

    MqSession(QueueAccessMXBean access, String member, double perSecond) {
        this.access = access;
        id = member.isEmpty() ? access.open(perSecond) : access.openOnMember(member, perSecond);
    }

    @Override
    public PortQueues describe(PortRoute port) {
        if (manager == null) {
            manager = access.queueManager(id);
        }
        String configured = port.subscription().backoutQueue();
        String problem = port.subscription().problem();
        try {
            configured = port.input().isEmpty() ? configured : access.backoutQueue(id, port.input());
        } catch (PortRefusedException e) {
            problem = "BOQNAME of " + port.input() + " cannot be read: " + e.getMessage();
        }
        // With backoutRequeueQueue set, IBM's client may still move messages to BOQNAME.
        List<QueueName> backout = Stream.of(port.backoutQueue(), configured).filter(name -> !name.isEmpty())
                .map(this::resolve).toList();
        return new PortQueues(port, manager.name(), manager.id(), resolve(port.input()), backout,
                Optional.of(manager.deadLetterQueue()).filter(name -> !name.isEmpty()).map(this::resolve), problem);
    }

    private QueueName resolve(String name) {
        String base = baseName(name);
        return new QueueName(name, base.isEmpty() ? name : base);
    }

    @Override
    public String baseName(String queue) {
        return access.baseName(id, queue);
    }

    @Override
    public String backoutQueue(String queue) {
        try {
            return access.backoutQueue(id, queue);
        } catch (PortRefusedException notOurs) {
            return "";
        }
    }

    @Override
    public int depth(String queue) {
        return access.depth(id, queue);
    }

    @Override
    public boolean seek(String queue, String name) {
        return access.seek(id, queue, name);
    }

    @Override
    public List<ScannedMessage> scan(String queue, ContentFilter filter) {
        return access.scan(id, queue, filter);
    }

    @Override
    public List<ScannedMessage> scan(String queue, ContentFilter filter, int needed) {
        return access.scanAtMost(id, queue, filter, needed);
    }

    @Override
    public List<DeadLetterScan> scanDeadLetters(String queue, String filter) {
        return access.nextDeadLetters(id, queue, filter);
    }

    @Override
    public List<String> names(String queue, String messageId) {
        return access.names(id, queue, messageId);
    }

    @Override
    public List<String> messageIds(String queue, int most) {
        return access.messageIds(id, queue, most);
    }

    @Override
    public Optional<MessageContent> read(String queue, String name, int bodyBytes) {
        return Optional.ofNullable(access.read(id, queue, name, bodyBytes)).map(read -> new MessageContent(read.name(),
                IntStream.range(0, read.names().size())
                        .mapToObj(i -> new MessageContent.Header(read.names().get(i), read.values().get(i))).toList(),
                read.format(), read.format().equals("MQSTR"), read.ccsid(), read.charset(), read.bodyLength(),
                ByteBuffer.wrap(access.body(id, 0, bodyBytes))));
    }

    @Override
    public boolean download(String queue, String name, OutputStream out) throws IOException {
        QueueAccessMXBean.MessageHeaders read = access.read(id, queue, name, Integer.MAX_VALUE);
        for (int offset = 0; read != null && offset < read.bodyLength(); offset += CHUNK) {
            out.write(access.body(id, offset, CHUNK));
        }
        return read != null;
    }

    @Override
    public Optional<String> export(String queue, String name, String format, OutputStream out) throws IOException {
        QueueAccessMXBean.Exported read = access.export(id, queue, name, format);
        if (read == null) {
            return Optional.empty();
        }
        for (String piece : read.pieces()) {
            out.write(piece.getBytes(StandardCharsets.UTF_8));
        }
        return Optional.of(read.name());
    }

    @Override
    public List<TransferResult> transferAll(List<Transfer> transfers, List<Descriptor> descriptors, boolean mayShare) {
        return access.transferAll(id, transfers, descriptors, mayShare);
    }

    @Override
    public TransferResult edit(Transfer transfer, byte[] body) {
        return access.edit(id, transfer, body);
    }

    @Override
    public TrashAccess trash() {
        return new TrashAccess(access, id);
    }

    @Override
    public void noteHandled(String messageId, String text, String operator) {
        try {
            access.noteHandled(messageId, text, operator);
        } catch (PortRefusedException undeployed) {
            // the audit has it, and a port that waits finds out at its next retry
        }
    }

    @Override
    public void close() {
        try {
            access.close(id);
        } catch (PortRefusedException undeployed) {
            // the port closed its sessions when it went
        }
    }
}
