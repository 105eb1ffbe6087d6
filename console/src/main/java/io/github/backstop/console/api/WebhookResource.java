// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.model.Message;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.OperatorAction;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.watch.WebhookProbe;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Shows whether alerts would arrive. */
@Path("/")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Ports")
public class WebhookResource {

    @Inject
    private WebhookProbe probe;
    @Inject
    private Journal journal;
    @Inject
    private HttpServletRequest request;

    @POST
    @Path("test-webhook")
    @Operation(summary = "Send a test notification from this server, and return the receiver's answer. The status is "
            + "409 if no webhook is set or it does not answer with 2xx.")
    public Message testWebhook() {
        Requester requester = ConsoleApi.requester(request);
        requester.requireOperator("test the webhook");
        WebhookProbe.Result result = probe.send(Instant.now());
        journal.audit(new OperatorAction(requester.name(), "", "",
                "tested the webhook, which " + (result.accepted() ? "worked" : "failed"), List.of()));
        if (!result.accepted()) {
            throw new PortRefusedException(result.text());
        }
        return new Message(result.text());
    }
}
