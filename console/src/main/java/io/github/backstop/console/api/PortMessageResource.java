// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.Accepts;
import io.github.backstop.console.api.http.PortAudit;
import io.github.backstop.console.api.http.ProgressHeaders;
import io.github.backstop.console.api.http.ValueRule;
import io.github.backstop.console.api.model.LastFailure;
import io.github.backstop.console.api.model.Message;
import io.github.backstop.console.api.model.PortMessage;
import io.github.backstop.console.api.model.QueuedMessage;
import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.log.ConsoleMessage;
import io.github.backstop.console.retrying.RetryingMessages;
import io.github.backstop.console.security.Caller;
import io.github.backstop.fleet.journal.Announcement;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.fleet.journal.OperatorAction;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.ports.MemberView;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.port.failure.IdSearch;
import io.github.backstop.port.management.OpenMessageContent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Single messages on a port's input, backout and dead-letter queues. */
@Path("/")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Messages of a port")
public class PortMessageResource {

    private static final String MESSAGE = ConsoleApi.PORT + "/messages/" + ConsoleApi.MESSAGE_ID;
    private static final Map<String, String> PARTICIPLES = Map.of("move", "moved", "skip", "skipped");

    @Inject
    private Ports ports;
    @Inject
    private Fleet fleet;
    @Inject
    private BulkJobs jobs;
    @Inject
    private Journal journal;
    @Inject
    private FailedMessages failed;
    @Inject
    private HttpServletRequest request;

    public record MessageList(List<QueuedMessage> messages) { }

    @GET
    @Path(ConsoleApi.PORT + "/messages")
    @Operation(summary = "List the first messages on one of a port's queues, except those being delivered.")
    @APIResponseSchema(value = MessageList.class, responseCode = "200", responseDescription = "OK")
    public Response listMessages(@PathParam("port") String port,
            @QueryParam("place") @Accepts(ValueRule.ANY) @DefaultValue("") String place,
            @QueryParam("most") @Accepts(ValueRule.PAGE_SIZE) @DefaultValue("50") Integer most) {
        List<QueuedMessage> messages = ports.port(port).browseMessages(place, most).stream().map(QueuedMessage::of)
                .toList();
        Response.ResponseBuilder list = Response.ok(new MessageList(messages)).header(ProgressHeaders.NOTICE,
                messages.size() < most ? null : ListNotice.of(most, ports.withQueues(port), place));
        MemberView.notListed(ports.members(port))
                .forEach(text -> list.header(ProgressHeaders.NOTICE, ProgressHeaders.notice("%s", text)));
        return list.build();
    }

    @GET
    @Path(MESSAGE)
    @Operation(summary = "Get a message's headers and, for operators, the start of its body.")
    public PortMessage getMessage(@PathParam("port") String port, @PathParam("messageId") String id,
            @QueryParam("place") @Accepts(ValueRule.ANY) @DefaultValue("") String place,
            @QueryParam("body") @Accepts(ValueRule.BODY_SIZE) @DefaultValue("4000") Integer body) {
        String messageId = MessageIds.of(id);
        Caller caller = Caller.of(request);
        int bytes = caller.operator() ? body : 0;
        OpenMessageContent found = ports.message(port, place, messageId, bytes).orElseThrow(() ->
                new NoSuchElementException("message " + messageId
                        + " is not there, or another consumer has it locked"));
        if (bytes > 0) {
            ConsoleMessage.BODY_READ.log(caller.at(request), messageId, port);
        }
        // a waiting message may merely share its id with one that failed long ago
        boolean moved = !isInput(place);
        return PortMessage.of(found, caller.operator(),
                failure(port, messageId).or(() -> moved ? journalled(port, messageId) : Optional.empty()));
    }

    @GET
    @Path(ConsoleApi.PORT + "/failures/" + ConsoleApi.MESSAGE_ID)
    @Operation(summary = "Get why a message failed, wherever it is now.")
    public LastFailure getFailure(@PathParam("port") String port, @PathParam("messageId") String id) {
        String messageId = MessageIds.of(id);
        return failure(port, messageId).or(() -> journalled(port, messageId)).orElseThrow(
                () -> new NoSuchElementException(
                        "port " + port + " does not know that message " + messageId + " has failed"));
    }

    @POST
    @Path(MESSAGE + "/move")
    @Operation(summary = "Move a message to the backout queue, or else to the dead-letter queue.")
    public Message moveMessage(@PathParam("port") String port, @PathParam("messageId") String messageId,
            @QueryParam("place") @Accepts(ValueRule.PLACE) @DefaultValue("") String place) {
        return handle("move", port, messageId, place);
    }

    @POST
    @Path(MESSAGE + "/skip")
    @Operation(summary = "Move a message to the end of the input queue, and reset its backout count.")
    public Message skipMessage(@PathParam("port") String port, @PathParam("messageId") String messageId,
            @QueryParam("place") @Accepts(ValueRule.PLACE) @DefaultValue("") String place) {
        return handle("skip", port, messageId, place);
    }

    @POST
    @Path(MESSAGE + "/delete")
    @Operation(summary = "Move a message to the trash queue, or delete it permanently. X-Backstop-Job names the job.")
    @APIResponseSchema(value = Message.class, responseCode = "200", responseDescription = "OK")
    public Response deleteMessage(@PathParam("port") String port, @PathParam("messageId") String id,
            @QueryParam("place") @Accepts(ValueRule.PLACE) @DefaultValue("") String place,
            @Parameter(description = JobResource.PERMANENTLY)
            @QueryParam("permanently") @Accepts(ValueRule.FLAG) @DefaultValue("false") Boolean permanently) {
        String messageId = MessageIds.of(id);
        joinHistoriesOn(place);
        Response answer = DeleteAnswer.of(
                new PortAudit(request, port, "delete of message " + messageId + where(place)),
                () -> jobs.deleteOfPort(port, place, messageId, permanently, ConsoleApi.requester(request)),
                job -> "message " + messageId + " was deleted" + (permanently ? " permanently" : ""));
        if (isInput(place)) {
            new RetryingMessages(fleet).removed(port, messageId);
        }
        return answer;
    }

    @POST
    @Path(MESSAGE + "/resend")
    @Operation(summary = "Put a failed message back on the input queue, without its dead-letter header.")
    public Message resendMessage(@PathParam("port") String port, @PathParam("messageId") String id,
            @QueryParam("place") @Accepts(ValueRule.PLACE) @DefaultValue("") String place) {
        String messageId = MessageIds.of(id);
        joinHistoriesOn(place);
        return new PortAudit(request, port, "resend of message " + messageId + where(place))
                .run(operator -> jobs.resendOfPort(port, place, messageId, ConsoleApi.requester(request)));
    }

    private Message handle(String verb, String port, String id, String place) {
        String messageId = MessageIds.of(id);
        Message done = new PortAudit(request, port, verb + " of message " + messageId + where(place)).run(operator ->
                new Announcement(journal, new OperatorAction(operator, port, "", PARTICIPLES.get(verb) + where(place),
                        List.of(IdSearch.whole(messageId))))
                        .around(() -> ports.port(port).handleMessage(verb, place, messageId, operator)));
        if (isInput(place)) {
            new RetryingMessages(fleet).removed(port, messageId);
        }
        return done;
    }

    private void joinHistoriesOn(String place) {
        if (!isInput(place)) {
            failed.joinHistories();
        }
    }

    private static boolean isInput(String place) {
        return place.isBlank() || place.strip().equalsIgnoreCase("INPUT");
    }

    private static String where(String place) {
        return place.isBlank() ? "" : " (" + place + ")";
    }

    private Optional<LastFailure> failure(String port, String messageId) {
        return ports.failure(port, messageId).map(LastFailure::of);
    }

    /** The port remembers its latest failures only, and none from before a restart. */
    private Optional<LastFailure> journalled(String port, String messageId) {
        try {
            return LastFailure.of(journal.failures(new MessageKey(IdSearch.whole(messageId), "")).stream()
                    .filter(entry -> entry.port().equals(port)).toList());
        } catch (JournalUnavailableException down) {
            return Optional.empty(); // these routes work without a journal
        }
    }
}
