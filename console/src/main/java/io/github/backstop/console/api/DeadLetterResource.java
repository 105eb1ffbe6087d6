// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.Accepts;
import io.github.backstop.console.api.http.PortAudit;
import io.github.backstop.console.api.http.ProgressHeaders;
import io.github.backstop.console.api.http.ValueRule;
import io.github.backstop.console.api.model.DeadLetter;
import io.github.backstop.console.api.model.Message;
import io.github.backstop.console.api.model.RedriveStatus;
import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.deadletters.RedriveWish;
import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.Redrives;
import io.github.backstop.console.log.ConsoleMessage;
import io.github.backstop.console.security.Caller;
import io.github.backstop.fleet.journal.Announcement;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.OperatorAction;
import io.github.backstop.port.failure.IdSearch;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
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
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The whole dead-letter queue of a port's queue manager. */
@Path("/")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Dead letters")
public class DeadLetterResource {

    private static final String LETTER = ConsoleApi.PORT + "/dead-letters/" + ConsoleApi.MESSAGE_ID;

    @Inject
    private DeadLetters letters;
    @Inject
    private BulkJobs jobs;
    @Inject
    private Journal journal;
    @Inject
    private FailedMessages failed;
    @Inject
    private HttpServletRequest request;

    public record DeadLetterList(List<DeadLetter> deadLetters) { }

    @GET
    @Path(ConsoleApi.PORT + "/dead-letters")
    @Operation(summary = "List the first dead letters of the port's queue manager, not only the port's own.")
    @APIResponseSchema(value = DeadLetterList.class, responseCode = "200", responseDescription = "OK")
    public Response listDeadLetters(@PathParam("port") String port,
            @QueryParam("filter") @DefaultValue("") String filter,
            @QueryParam("most") @Accepts(ValueRule.PAGE_SIZE) @DefaultValue("50") Integer most) {
        List<DeadLetter> found = letters.list(port, filter.strip(), most).stream().map(DeadLetter::of).toList();
        return Response.ok(new DeadLetterList(found))
                .header(ProgressHeaders.NOTICE, found.size() < most ? null : ListNotice.uncounted(most)).build();
    }

    @GET
    @Path(LETTER)
    @Operation(summary = "Get a dead letter as text: its headers and, for operators, the start of its body.")
    public Message getDeadLetter(@PathParam("port") String port, @PathParam("messageId") String id,
            @QueryParam("body") @Accepts(ValueRule.NUMBER) @DefaultValue("4000") Integer body) {
        String messageId = MessageIds.of(id);
        Caller caller = Caller.of(request);
        int bytes = caller.operator() ? body : 0;
        String shown = letters.show(port, messageId, bytes);
        if (bytes > 0) {
            ConsoleMessage.BODY_READ.log(caller.at(request), messageId, port);
        }
        return new Message(shown);
    }

    @POST
    @Path(LETTER + "/redrive")
    @Operation(summary = "Send a dead letter to its original destination, without its MQDLH.")
    public Message redriveDeadLetter(@PathParam("port") String port, @PathParam("messageId") String id,
            @BeanParam RedriveParameters parameters) {
        String messageId = MessageIds.of(id);
        return new PortAudit(request, port, "redrive of message " + messageId).run(operator -> {
            RedriveWish wish = parameters.forMessage(messageId);
            failed.joinHistories();
            return new Announcement(journal, new OperatorAction(operator, port, "", "redriven",
                    wish.dryRun() ? List.of() : List.of(IdSearch.whole(messageId))))
                    .around(() -> letters.redrive(port, wish, operator));
        });
    }

    @POST
    @Path(ConsoleApi.PORT + "/redrive")
    @Operation(summary = "Start a job that redrives the matching dead letters.")
    public Message startRedrive(@PathParam("port") String port, @BeanParam RedriveParameters parameters) {
        return new PortAudit(request, port, "redrive all").run(operator -> {
            RedriveWish wish = parameters.forMessage("");
            failed.joinHistories();
            return new Redrives(letters, jobs).start(port, wish, ConsoleApi.requester(request));
        });
    }

    @GET
    @Path(ConsoleApi.PORT + "/redrive")
    @Operation(summary = "Get the progress of the current or last redrive.")
    public RedriveStatus getRedrive(@PathParam("port") String port) {
        return RedriveStatus.of(letters.progress(port));
    }

    @POST
    @Path(ConsoleApi.PORT + "/redrive/cancel")
    @Operation(summary = "End the redrive after its current batch.")
    public Message cancelRedrive(@PathParam("port") String port) {
        return new PortAudit(request, port, "cancel redrive").run(operator -> letters.cancel(port, operator));
    }
}
