// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.failure;

import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.DeletedMessage;
import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.console.failures.MessageContents;
import io.github.backstop.console.failures.MessageDetail;
import io.github.backstop.console.pages.body.BodyView;
import io.github.backstop.console.pages.body.EditableText;
import io.github.backstop.console.pages.html.Format;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.ViewServlet;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.privacy.Originals;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.fleet.queues.MessageContent;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import java.util.List;
import java.util.Optional;

/** One failed message, to read or to edit, or a deleted one. */
@WebServlet({"/message", "/edit", "/deleted"})
public class MessageServlet extends ViewServlet {

    private static final long serialVersionUID = 1L;

    @Inject transient MessageContents contents;
    @Inject transient BulkJobs jobs;
    @Inject transient Journal journal;

    /** @param attempts the failed deliveries, newest first; empty while the journal is unavailable */
    public record Page(Visit visit, MessageDetail detail, BodyView body, Optional<List<JournalEntry>> attempts,
            boolean editable) { }

    /**
     * @param text     empty if only a file can replace the body
     * @param textFile whether a file is UTF-8 text by default
     */
    public record Editor(Visit visit, FailedMessage message, Optional<EditableText> text, boolean textFile) { }

    /** A message on a trash queue. */
    public record Deleted(Visit visit, DeletedMessage message, BodyView body, Optional<List<JournalEntry>> attempts) { }

    @Override
    protected View view(Visit visit) {
        return switch (visit.link().path()) {
            case "edit" -> new View("failure/edit", editor(visit));
            case "deleted" -> new View("failure/deleted", deleted(visit));
            default -> new View("failure/message", page(visit));
        };
    }

    private Page page(Visit visit) {
        String mode = mode(visit);
        MessageDetail detail = contents.read(visit.get("id"), bodyBytes(visit), visit.requester());
        return new Page(visit, detail, body(visit, detail.content(), mode), attempts(visit, detail.journalKey()),
                jobs.isEditEnabled() && Originals.areAllowed());
    }

    private Deleted deleted(Visit visit) {
        String mode = mode(visit);
        DeletedMessage message = contents.readDeleted(visit.get("id"), bodyBytes(visit), visit.requester());
        return new Deleted(visit, message, body(visit, message.content(), mode), attempts(visit, message.journalKey()));
    }

    private static boolean isWhole(Visit visit) {
        return visit.choice("whole", "false", "true").equals("true");
    }

    private static String mode(Visit visit) {
        return isWhole(visit) ? visit.choice("view", "text") : visit.choice("view", "", "formatted", "text", "hex");
    }

    private static int bodyBytes(Visit visit) {
        return isWhole(visit) ? MessageContents.MAX_BODY_BYTES : BodyView.PREVIEW_BYTES;
    }

    private static BodyView body(Visit visit, MessageContent content, String mode) {
        String charset = Format.or(visit.get("charset"), content.charset());
        return BodyView.of(content.bytes(), content.isComplete(), charset, mode);
    }

    private Optional<List<JournalEntry>> attempts(Visit visit, MessageKey message) {
        try {
            // a copy of the message may have failed on another port
            return Optional.of(journal.failures(message).stream()
                    .filter(entry -> visit.caller().sees(entry.port())).toList());
        } catch (JournalUnavailableException unavailable) {
            return Optional.empty();
        }
    }

    private Editor editor(Visit visit) {
        visit.requester().requireOperator("edit messages");
        if (!jobs.isEditEnabled()) {
            throw new SecurityException("Editing is turned off. Set the system property backstop.messages.edit=true.");
        }
        MessageDetail detail = contents.readOriginal(visit.get("id"), visit.requester());
        return new Editor(visit, detail.message(), EditableText.of(detail.content()),
                detail.content().isReadableText());
    }
}
