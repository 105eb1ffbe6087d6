// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.failure;

import io.github.backstop.console.failures.BulkJobs;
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
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import java.util.List;
import java.util.Optional;

/** One failed message, to read or to edit. */
@WebServlet({"/message", "/edit"})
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

    @Override
    protected View view(Visit visit) {
        return visit.link().path().equals("edit") ? new View("failure/edit", editor(visit))
                : new View("failure/message", page(visit));
    }

    private Page page(Visit visit) {
        boolean whole = visit.choice("whole", "false", "true").equals("true");
        String mode = whole ? visit.choice("view", "text") : visit.choice("view", "", "formatted", "text", "hex");
        MessageDetail detail = contents.read(visit.get("id"),
                whole ? MessageContents.MAX_BODY_BYTES : BodyView.PREVIEW_BYTES, visit.requester());
        String charset = Format.or(visit.get("charset"), detail.content().charset());
        BodyView body = BodyView.of(detail.content().bytes(), detail.content().isComplete(), charset, mode);
        return new Page(visit, detail, body, attempts(visit, detail), jobs.isEditEnabled() && Originals.areAllowed());
    }

    private Optional<List<JournalEntry>> attempts(Visit visit, MessageDetail detail) {
        try {
            // a copy of the message may have failed on another port
            return Optional.of(journal.failures(detail.journalKey()).stream()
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
