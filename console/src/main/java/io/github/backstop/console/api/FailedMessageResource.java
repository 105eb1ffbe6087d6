// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.Accepts;
import io.github.backstop.console.api.http.MarkedStream;
import io.github.backstop.console.api.http.ParameterCheck;
import io.github.backstop.console.api.http.ValueRule;
import io.github.backstop.console.api.model.BrowsedMessage;
import io.github.backstop.console.api.model.Message;
import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.FailureGroups;
import io.github.backstop.console.failures.MessageContents;
import io.github.backstop.console.failures.MessageDetail;
import io.github.backstop.console.failures.MessagePage;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.Selection;
import io.github.backstop.console.privacy.Originals;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.text.Wording;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.queues.MessageContent;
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
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The messages on all backout and dead-letter queues. An id may hold any character, so it is never in the path. */
@Path("/")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Failed messages")
public class FailedMessageResource {

    @Inject
    private FailedMessages messages;
    @Inject
    private MessageContents contents;
    @Inject
    private BulkJobs jobs;
    @Inject
    private Fleet fleet;
    @Inject
    private Journal journal;
    @Inject
    private HttpServletRequest request;

    public record FailedMessageDetail(FailedMessage message, BrowsedMessage content) { }

    @GET
    @Path("failure-groups")
    @Operation(summary = "Group the failed messages by cause, largest group first.")
    public FailureGroups listFailureGroups(@QueryParam("port") @DefaultValue("") String port,
            @Parameter(description = "Split each group by SQL state, error code and message pattern.")
            @QueryParam("split") @Accepts(ValueRule.FLAG) @DefaultValue("false") Boolean split,
            @Parameter(description = QueryParameters.SCOPE)
            @QueryParam("scope") @Accepts(ValueRule.SCOPE) String scope) {
        if (port.isEmpty() && QueryParameters.isFleet(scope)) {
            return messages.groupsOfFleet(split);
        }
        return split ? messages.variants(port) : messages.groups(port);
    }

    @GET
    @Path("failed-messages")
    @Operation(summary = "List or search failed messages, oldest first.",
            description = "property, body and text read the queues in the background. Repeat the request while "
                    + "search.state is RUNNING.")
    public MessagePage listFailedMessages(@BeanParam QueryParameters parameters,
            @Parameter(description = "A page's next or previous.")
            @QueryParam("cursor") @DefaultValue("") String cursor,
            @QueryParam("most") @Accepts(ValueRule.PAGE_SIZE) @DefaultValue("50") Integer most) {
        return messages.page(parameters.query(), cursor, most, ConsoleApi.requester(request));
    }

    @POST
    @Path("searches/{id}/cancel")
    @Operation(summary = "Cancel a search. Its matches so far remain.")
    public Message cancelSearch(@PathParam("id") String id) {
        messages.cancelSearch(id, ConsoleApi.requester(request));
        return new Message("Search cancelled.");
    }

    @GET
    @Path("failed-message")
    @Operation(summary = "Get a failed message's cause, headers and, for operators, the start of its body.")
    public FailedMessageDetail getFailedMessage(@Parameter(required = true) @QueryParam("id") String id,
            @QueryParam("body") @Accepts(ValueRule.NUMBER) @DefaultValue("4000") Integer body) {
        MessageDetail detail = read(id, Caller.of(request).operator() ? body : 0);
        return new FailedMessageDetail(detail.message(), BrowsedMessage.of(detail.content()));
    }

    @GET
    @Path("failed-message/body")
    @Operation(summary = "Download a whole body. For operators only.")
    @APIResponse(responseCode = "200", description = "A text message as UTF-8, any other as it is.", content = @Content(
            mediaType = MediaType.APPLICATION_OCTET_STREAM,
            schema = @Schema(type = SchemaType.STRING, format = "binary")))
    public Response downloadBody(@Parameter(required = true) @QueryParam("id") String id,
            @Parameter(description = "The stored bytes, also of a text message.")
            @QueryParam("binary") @Accepts(ValueRule.FLAG) @DefaultValue("false") Boolean binary) throws IOException {
        Requester requester = ConsoleApi.requester(request);
        requester.requireOperator("download a message");
        Originals.require("download a message");
        MessageDetail detail = read(id, 0);
        String name = fileName(detail.message().messageId(), detail.content(), binary);
        if (binary || !TextBody.needsConversion(detail.content())) {
            return download(out -> contents.download(id, out, requester), name, detail.content().bodyLength());
        }
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        contents.download(id, stored, requester);
        byte[] text = TextBody.toUtf8(stored.toByteArray(), detail.content());
        return download(out -> out.write(text), name, text.length);
    }

    @GET
    @Path("jobs/{id}/original")
    @Operation(summary = "Download the body that an edit has replaced, from the trash queue. For operators only.")
    @APIResponse(responseCode = "200", description = "A text message as UTF-8, any other as it is.", content = @Content(
            mediaType = MediaType.APPLICATION_OCTET_STREAM,
            schema = @Schema(type = SchemaType.STRING, format = "binary")))
    public Response downloadOriginal(@PathParam("id") String job,
            @Parameter(description = "The stored bytes, also of a text message.")
            @QueryParam("binary") @Accepts(ValueRule.FLAG) @DefaultValue("false") Boolean binary) throws IOException {
        Requester requester = ConsoleApi.requester(request);
        requester.requireOperator("download a message");
        Originals.require("download a message");
        return download(contents.readKept(job, requester), binary);
    }

    @GET
    @Path("deleted-message/body")
    @Operation(summary = "Download the whole body of a message on a trash queue. For operators only.")
    @APIResponse(responseCode = "200", description = "A text message as UTF-8, any other as it is.", content = @Content(
            mediaType = MediaType.APPLICATION_OCTET_STREAM,
            schema = @Schema(type = SchemaType.STRING, format = "binary")))
    public Response downloadDeleted(@Parameter(required = true) @QueryParam("id") String id,
            @Parameter(description = "The stored bytes, also of a text message.")
            @QueryParam("binary") @Accepts(ValueRule.FLAG) @DefaultValue("false") Boolean binary) throws IOException {
        Requester requester = ConsoleApi.requester(request);
        requester.requireOperator("download a message");
        Originals.require("download a message");
        return download(contents.downloadDeleted(ParameterCheck.required("id", id), requester), binary);
    }

    private Response download(MessageContent whole, boolean binary) {
        byte[] body = binary || !TextBody.needsConversion(whole) ? whole.bytes()
                : TextBody.toUtf8(whole.bytes(), whole);
        return download(out -> out.write(body), fileName(whole.id(), whole, binary), body.length);
    }

    private static String fileName(String messageId, MessageContent content, boolean binary) {
        return messageId.replaceAll("\\W", "-") + (!binary && content.isReadableText() ? ".txt" : ".bin");
    }

    @GET
    @Path("failed-messages/export")
    @Operation(summary = "Export messages with their headers. They stay on their queues. For operators only.")
    @APIResponse(responseCode = "200", description = "A message file. If it ends with BSTP1601E, it is incomplete.",
            content = @Content(mediaType = MediaType.APPLICATION_OCTET_STREAM,
                    schema = @Schema(type = SchemaType.STRING, format = "binary")))
    public Response exportFailedMessages(@BeanParam SelectionParameters parameters,
            @Parameter(description = "The file format.")
            @QueryParam("format") @Accepts(ValueRule.FILE_FORMAT) @DefaultValue("backstop") String format) {
        Requester requester = ConsoleApi.requester(request);
        requester.requireOperator("export messages");
        Originals.require("export messages");
        Selection selection = parameters.selection(fleet);
        return attachment(new MarkedStream(out -> contents.export(selection, format.strip(), out, requester)),
                "failed-messages." + format.strip() + ".txt").build();
    }

    @POST
    @Path("failed-message/edit-and-resend")
    @Operation(summary = "Replace a message's body and resend it, in one unit of work.",
            description = "Off unless the system property backstop.messages.edit is true.")
    @RequestBody(description = "The new body. Text is converted to the message's code page.", required = true,
            content = {@Content(mediaType = MediaType.TEXT_PLAIN, schema = @Schema(type = SchemaType.STRING)),
                @Content(mediaType = MediaType.APPLICATION_OCTET_STREAM,
                        schema = @Schema(type = SchemaType.STRING, format = "binary"))})
    public Message editAndResend(@Parameter(required = true) @QueryParam("id") String id,
            @QueryParam("target") @DefaultValue("") String target,
            @Parameter(description = "Convert text also for a message that is not declared as text.")
            @QueryParam("convert") @Accepts(ValueRule.FLAG) @DefaultValue("false") Boolean convert,
            @Parameter(description = JobResource.PERMANENTLY)
            @QueryParam("permanently") @Accepts(ValueRule.FLAG) @DefaultValue("false") Boolean permanently,
            InputStream body) throws IOException {
        Originals.require("edit messages");
        String type = Objects.requireNonNullElse(request.getHeader(HttpHeaders.CONTENT_TYPE), "");
        byte[] edited = RequestText.bytes(body, MessageContents.MAX_BODY_BYTES, "export and import the message");
        boolean text = type.startsWith(MediaType.TEXT_PLAIN);
        if (edited.length == 0) {
            throw new IllegalArgumentException("The new body must not be empty.");
        } else if (!text && !type.startsWith(MediaType.APPLICATION_OCTET_STREAM)) {
            throw new IllegalArgumentException("send the new body as text/plain or application/octet-stream");
        }
        try {
            if (text) {
                edited = TextBody.toStored(RequestText.decode(edited, RequestText.charset(request),
                                Wording.of(", or send its bytes as they are, %s", TextBody.AS_BYTES)),
                        bytes -> read(id, bytes).content(), convert);
            }
            BulkJobs.Edited sent = jobs.editAndResend(ParameterCheck.required("id", id), edited, target, permanently,
                    ConsoleApi.requester(request));
            return new Message("The edited message was sent to " + sent.target() + "."
                    + (sent.job().isEmpty() ? "" : " Job " + sent.job() + " keeps the original."));
        } catch (NoSuchElementException gone) {
            throw lastAction(id).map(done -> new NoSuchElementException("Nothing was changed, because no failed "
                    + "message has this id any more. The last action on it, by " + done.operator() + ", was: "
                    + done.text() + ".")).orElse(gone);
        }
    }

    /** Whoever repeats an edit after a lost answer needs to know whether the first one was done. */
    private Optional<JournalEntry> lastAction(String id) {
        if (id.isBlank() || IdSearch.ending(id).isPresent() || !journal.status().available()) {
            return Optional.empty();
        }
        return journal.history(HistoryQuery.latest(1).messageId(id).kinds(JournalEntry.Kind.ACTION)).stream()
                .filter(entry -> Caller.of(request).sees(entry.port())).findFirst();
    }

    private MessageDetail read(String id, int bodyBytes) {
        return contents.read(ParameterCheck.required("id", id), bodyBytes, ConsoleApi.requester(request));
    }

    /** The length lets a client notice a download that broke off; it is -1 if it is unknown. */
    private static Response download(StreamingOutput content, String fileName, int length) {
        return attachment(content, fileName).header(HttpHeaders.CONTENT_LENGTH, length < 0 ? null : length).build();
    }

    private static Response.ResponseBuilder attachment(StreamingOutput content, String fileName) {
        return Response.ok(content, MediaType.APPLICATION_OCTET_STREAM)
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + fileName + "\"");
    }
}
