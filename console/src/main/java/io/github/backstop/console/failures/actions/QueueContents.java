// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import static io.github.backstop.console.text.Wording.parameter;

import io.github.backstop.common.log.Counted;
import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.console.failures.DeletedMessage;
import io.github.backstop.console.failures.MessageContents;
import io.github.backstop.console.failures.MessageDetail;
import io.github.backstop.console.failures.QueueRange;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.Selection;
import io.github.backstop.console.failures.index.IndexedMessage;
import io.github.backstop.console.failures.index.Indexer;
import io.github.backstop.console.failures.index.TrackedQueue;
import io.github.backstop.console.failures.query.SelectedMessages;
import io.github.backstop.console.failures.query.Selector;
import io.github.backstop.console.privacy.Originals;
import io.github.backstop.console.text.InvalidRequestException;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.MessageContent;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.fleet.queues.PortRoute;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.fleet.queues.SessionGroup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads messages from their queues, one at a time, and audits each body that leaves the server. */
public final class QueueContents implements MessageContents {
    private final Indexer indexer;
    private final Selector selector;
    private final PortDirectory ports;
    private final Journal journal;

    /** Handles one message and returns its name; empty if there is none. */
    private interface Visitor<E extends Exception> {
        Optional<String> next(QueueSession session) throws E;
    }

    private interface Reader {
        Optional<MessageContent> read(QueueSession session, String queue, String name, int bodyBytes);
    }

    public QueueContents(Indexer indexer, Selector selector, PortDirectory ports, Journal journal) {
        this.indexer = indexer;
        this.selector = selector;
        this.ports = ports;
        this.journal = journal;
    }

    @Override
    public MessageDetail read(String id, int bodyBytes, Requester requester) {
        Privacy privacy = isHidden(selector.one(id)) ? Privacy.ofThisServer().ofAnyPort() : Privacy.ofThisServer();
        return read(id, bodyBytes, requester,
                (session, queue, name, bytes) -> MaskedContent.read(session, queue, name, bytes, privacy));
    }

    @Override
    public MessageDetail readOriginal(String id, Requester requester) {
        requester.requireOperator("edit messages");
        Originals.require("edit messages");
        Originals.refuseIf(isHidden(selector.one(id)), "edit it");
        requireMq(indexer.queueOf(selector.one(id)).reader().route(), "Editing");
        return read(id, MAX_BODY_BYTES, requester, QueueSession::read);
    }

    private MessageDetail read(String id, int bodyBytes, Requester requester, Reader reader) {
        checkLength(bodyBytes);
        IndexedMessage row = selector.one(id);
        TrackedQueue queue = indexer.queueOf(row);
        try (QueueSession session = ports.open(queue.reader().route(), 0); AuditTrail audit = audit(requester)) {
            MessageContent content = reader.read(session, queue.readerName(), row.message().id(),
                    requester.operator() ? bodyBytes : 0).orElseThrow(() -> Selector.notFound(id));
            if (content.body().hasRemaining()) {
                audit.add(row.message(), "read the body on " + row.message().queue());
            }
            return new MessageDetail(row.message(), content,
                    new MessageKey(row.message().messageId(), row.fingerprint()).ofCopy(row.message().correlationId()));
        }
    }

    @Override
    public void download(String id, OutputStream out, Requester requester) throws IOException {
        requester.requireOperator("download message bodies");
        Originals.require("download message bodies");
        IndexedMessage row = selector.one(id);
        TrackedQueue queue = indexer.queueOf(row);
        Originals.refuseIf(isHidden(row), "download it");
        if (Privacy.ofThisServer().masksAnything() || Privacy.ofThisServer().hidesAnyPort()) {
            requireMq(queue.reader().route(), "Downloading past masking rules"); // such a port only shows masked text
        }
        try (QueueSession session = ports.open(queue.reader().route(), 0); AuditTrail audit = audit(requester)) {
            audit.add(row.message(), "requested a download from " + row.message().queue());
            if (!session.download(queue.readerName(), row.message().id(), out)) {
                throw Selector.notFound(id);
            }
        }
    }

    @Override
    public MessageContent readKept(String jobId, Requester requester) throws IOException {
        requester.requireOperator("download message bodies");
        Originals.require("download message bodies");
        JobItem kept = new Trash(ports, journal.database()).original(jobId);
        return downloadKept(kept, kept.port(), requester).orElseThrow(() -> Trash.noOriginal(jobId));
    }

    @Override
    public DeletedMessage readDeleted(String id, int bodyBytes, Requester requester) {
        checkLength(bodyBytes);
        DeletedMessages.Found found = new DeletedMessages(ports, journal.database()).find(id);
        JobItem item = found.item();
        StoredJobs.Job job = found.job();
        Privacy privacy = isHidden(found.port()) ? Privacy.ofThisServer().ofAnyPort() : Privacy.ofThisServer();
        try (QueueSession session = open(item); AuditTrail audit = audit(requester)) {
            MessageContent content = MaskedContent.read(session, item.source(), item.name(),
                    requester.operator() ? bodyBytes : 0, privacy).orElseThrow(() -> DeletedMessages.notFound(id));
            if (content.body().hasRemaining()) {
                audit.add(item.port(), "read the body on " + item.queue(), item.messageId());
            }
            boolean spared = job.isUndone()
                    || StoredFollowUps.restoredItems(journal.database(), job).contains(item.number());
            return new DeletedMessage(found.port(), item.target(), item.queue(), job.id(),
                    job.definition().action() == Action.EDIT, job.position().keptUntil().filter(any -> !spared),
                    content, item.key());
        }
    }

    @Override
    public MessageContent downloadDeleted(String id, Requester requester) throws IOException {
        requester.requireOperator("download message bodies");
        Originals.require("download message bodies");
        DeletedMessages.Found found = new DeletedMessages(ports, journal.database()).find(id);
        return downloadKept(found.item(), found.port(), requester).orElseThrow(() -> DeletedMessages.notFound(id));
    }

    /** @param port empty if the message may be any port's */
    private Optional<MessageContent> downloadKept(JobItem kept, String port, Requester requester) throws IOException {
        Originals.refuseIf(isHidden(port), "download it");
        try (QueueSession session = open(kept); AuditTrail audit = audit(requester)) {
            audit.add(kept.port(), "requested a download from " + kept.queue(), kept.messageId());
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            MessageContent head = session.read(kept.source(), kept.name(), 0).orElse(null);
            if (head == null || !session.download(kept.source(), kept.name(), body)) {
                return Optional.empty();
            }
            return Optional.of(new MessageContent(kept.messageId(), head.headers(), head.format(), head.text(),
                    head.ccsid(), head.charset(), head.bodyLength(), ByteBuffer.wrap(body.toByteArray())));
        }
    }

    private QueueSession open(JobItem item) {
        return ports.open(ports.route(item.actor(), item.queueKey()), 0);
    }

    private static boolean isHidden(String port) {
        return port.isEmpty() ? Privacy.ofThisServer().hidesAnyPort() : Privacy.ofThisServer().hides(port);
    }

    @Override
    public int export(Selection selection, String format, OutputStream out, Requester requester) throws IOException {
        requester.requireOperator("export messages");
        Originals.require("export messages");
        checkFormat(format);
        SelectedMessages selected = selector.select(selection, requester).confirmed(selection, 0);
        selected.rows().forEach(row -> requireMq(indexer.queueOf(row).reader().route(), "Export"));
        Originals.refuseIf(selected.rows().anyMatch(this::isHidden), "export it");
        int count = 0;
        try (SessionGroup sessions = new SessionGroup(ports, 0); AuditTrail audit = audit(requester)) {
            for (Iterator<IndexedMessage> rows = selected.rows().iterator(); rows.hasNext();) {
                IndexedMessage row = rows.next();
                TrackedQueue queue = indexer.queueOf(row);
                if (sessions.of(queue.reader().route()).export(queue.readerName(), row.message().id(), format, out)
                        .isPresent()) {
                    audit.add(row.message(), "exported from " + row.message().queue());
                    count++;
                }
            }
        }
        String gone = count == selected.count() ? ""
                : Counted.messages(selected.count() - count) + " of " + selected.count() + " had left the queue. ";
        if (!(gone + selected.leftOut()).isEmpty()) {
            throw new PortRefusedException((gone + selected.leftOut()).strip()); // the file must not look complete
        }
        return count;
    }

    @Override
    public int exportQueue(QueueRange range, String format, OutputStream out, Requester requester) throws IOException {
        requester.requireOperator("export messages");
        Originals.require("export messages");
        checkFormat(format);
        Originals.refuseIf(Privacy.ofThisServer().hidesAnyPort(), "export a queue by its name");
        return visit(range, "exported from ", requester,
                session -> session.export(range.queue(), range.messageId(), format, out));
    }

    @Override
    public int browseQueue(QueueRange range, int bodyBytes, Consumer<MessageContent> each, Requester requester) {
        requester.requireOperator("browse any queue");
        checkLength(bodyBytes);
        return visit(range, "browsed on ", requester, session -> {
            Optional<MessageContent> content = MaskedContent.read(session, range.queue(), range.messageId(), bodyBytes,
                    Privacy.ofThisServer().ofAnyPort());
            content.ifPresent(each);
            return content.map(MessageContent::id);
        });
    }

    private <E extends Exception> int visit(QueueRange range, String verb, Requester requester, Visitor<E> visitor)
            throws E {
        ports.requirePort(range.port());
        PortRoute route = ports.route(range.port());
        requireMq(route, "Reading a queue by name");
        try (QueueSession session = ports.open(route, 0); AuditTrail audit = audit(requester)) {
            int limit = range.messageId().isEmpty() ? session.depth(range.queue()) : 1;
            int count = 0;
            for (; count < limit && (range.most() == 0 || count < range.most()); count++) {
                Optional<String> name = visitor.next(session);
                if (name.isEmpty()) {
                    break;
                }
                audit.add(range.port(), verb + range.queue(), name.get().split("-", 2)[0]);
            }
            if (count == 0 && !range.messageId().isEmpty()) {
                throw new NoSuchElementException("Message " + range.messageId() + " is not on queue " + range.queue()
                        + ", or another consumer has it locked.");
            }
            return count;
        }
    }

    private boolean isHidden(IndexedMessage row) {
        return indexer.queueOf(row).hides(row);
    }

    private AuditTrail audit(Requester requester) {
        return new AuditTrail(journal, requester);
    }

    private static void requireMq(PortRoute route, String feature) {
        if (route.wrapped()) {
            throw route.unsupported(feature);
        }
    }

    private static void checkLength(int bodyBytes) {
        if (bodyBytes < 0 || bodyBytes > MAX_BODY_BYTES) {
            throw new IllegalArgumentException("The body length must be from 0 to " + MAX_BODY_BYTES + " bytes.");
        }
    }

    private static void checkFormat(String format) {
        if (Stream.of("backstop", "dmpmqmsg").noneMatch(format::equalsIgnoreCase)) {
            throw new InvalidRequestException("%s must be backstop or dmpmqmsg.", parameter("format"));
        }
    }
}
