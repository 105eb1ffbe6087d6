// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.Accepts;
import io.github.backstop.console.api.http.ParameterCheck;
import io.github.backstop.console.api.http.ValueRule;
import io.github.backstop.console.api.model.JournalPage;
import io.github.backstop.console.api.model.Message;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.Histories;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.JournalStatus;
import io.github.backstop.fleet.journal.ReportedMove;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.PortErasure;
import io.github.backstop.fleet.ports.PortRefusedException;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The lasting history of failures, port events and operator actions. */
@Path("/")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Journal")
public class JournalResource {

    @Inject
    private Journal journal;
    @Inject
    private FailedMessages messages;
    @Inject
    private Fleet fleet;
    @Inject
    private HttpServletRequest request;

    @GET
    @Path("history")
    @Operation(summary = "List journal entries, newest first. The status is 503 while the journal is unavailable.")
    public JournalPage listHistory(@QueryParam("port") @DefaultValue("") String port,
            @Parameter(description = "FAILURE, MOVE, COMMIT, EVENT or ACTION. ACTION alone is the audit. MOVE also "
                    + "lists the actions that moved a message.")
            @QueryParam("kind") List<String> kinds,
            @Parameter(description = "An id in any case, with or without ID:, or its last 16 characters.")
            @QueryParam("messageId") @DefaultValue("") String messageId,
            @Parameter(description = "The id of a job.") @QueryParam("job") @DefaultValue("") String job,
            @Parameter(description = "A page's next.") @QueryParam("before") @Accepts(ValueRule.ENTRY_ID) Long before,
            @QueryParam("most") @Accepts(ValueRule.PAGE_SIZE) @DefaultValue("50") Integer most,
            @Parameter(description = "Only the actions of this user.")
            @QueryParam("operator") @DefaultValue("") String operator,
            @Parameter(description = "At or after this time.")
            @QueryParam("from") @Accepts(ValueRule.TIME) Instant from,
            @Parameter(description = "Before this time.") @QueryParam("to") @Accepts(ValueRule.TIME) Instant to) {
        HistoryQuery query = HistoryQuery.latest(most).port(port).messageId(messageId).job(job)
                .kinds(kinds.stream().map(JournalResource::kind).toArray(JournalEntry.Kind[]::new))
                .operator(operator).between(Optional.ofNullable(from), Optional.ofNullable(to))
                .before(Objects.requireNonNullElse(before, Long.MAX_VALUE));
        Histories histories = new Histories(journal, messages);
        List<JournalEntry> entries = histories.read(query);
        return new JournalPage(entries, entries.size() < most ? null : entries.get(most - 1).id(), journal.status(),
                histories.now(query, entries));
    }

    @POST
    @Path("erase-history")
    @Operation(summary = "Erase one message's failures, moves and events from the journal and from the ports' "
            + "memory. The audit stays.")
    public Message eraseHistory(@Parameter(required = true, description = "The whole JMSMessageID.")
            @QueryParam("id") String id) {
        Requester requester = ConsoleApi.requester(request);
        requester.requireOperator("erase the history");
        int erased = journal.erase(ParameterCheck.required("id", id), requester.name());
        List<PortErasure> ports = journal.allIds(id).stream().map(one -> PortErasure.of(fleet, one)).toList();
        messages.forgetCauses();
        String done = "Erased " + erased + (erased == 1 ? " entry" : " entries") + " of message " + id + ".";
        List<String> leftOut = ports.stream().flatMap(one -> one.leftOut().stream()).distinct().toList();
        if (!leftOut.isEmpty()) {
            throw new PortRefusedException(done + " These may still remember it: " + String.join(", ", leftOut)
                    + ". Erase it again.");
        }
        if (erased == 0 && ports.stream().noneMatch(PortErasure::known)) {
            throw new NoSuchElementException("the journal has no failure, move or event of message " + id);
        }
        return new Message(done);
    }

    @POST
    @Path("report-moves")
    @Operation(summary = "Add what backstop dlq has moved or deleted to the histories of the messages that had failed.")
    @RequestBody(description = "At most 1 MB of objects with the strings messageId, fingerprint, correlId, began, "
            + "text and target.",
            content = @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(type = SchemaType.ARRAY)))
    public Message reportMoves(InputStream body) throws IOException {
        Requester requester = ConsoleApi.requester(request);
        requester.requireOperator("report moves");
        List<ReportedMove> moves = MoveReport.read(body);
        return new Message("Recorded " + journal.reported(requester.name(), moves) + " of " + moves.size() + " moves.");
    }

    @GET
    @Path("journal")
    @Operation(summary = "Get the state of this server's journal, and how many entries it dropped.")
    public JournalStatus getJournalStatus() {
        return journal.status();
    }

    private static JournalEntry.Kind kind(String name) {
        return Stream.of(JournalEntry.Kind.values()).filter(kind -> kind.name().equalsIgnoreCase(name.strip()))
                .findFirst()
                .orElseThrow(() -> ParameterCheck.invalid("kind", name, "FAILURE, MOVE, COMMIT, EVENT or ACTION"));
    }
}
