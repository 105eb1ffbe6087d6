// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import io.github.backstop.console.api.model.Message;
import io.github.backstop.console.failures.NoTrashException;
import io.github.backstop.console.failures.StillReadingException;
import io.github.backstop.console.log.ConsoleMessage;
import io.github.backstop.console.pages.html.ViewServlet;
import io.github.backstop.console.privacy.MaskedException;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.text.Audience;
import io.github.backstop.console.text.Wording;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.ports.NoSuchPortException;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.text.ShortText;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.Status;
import jakarta.ws.rs.core.Response.StatusType;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.nio.charset.StandardCharsets;
import java.util.NoSuchElementException;
import java.util.Set;

/** Answers each failure with a status and a sentence, never with the server's error page. */
@Provider
public class ErrorMapper implements ExceptionMapper<RuntimeException> {

    private static final Set<Integer> NO_ROUTE = Set.of(404, 405);
    private static final Wording NO_SUCH_ROUTE = new Wording("no such route; api/openapi.json lists the routes",
            "the console does not know this request; check --url, and use the command of the console's release",
            "The console has no such address.");

    @Context
    private HttpServletRequest request;

    @Override
    public Response toResponse(RuntimeException failure) {
        StatusType status = status(failure);
        // by status, because CXF does not throw NotFoundException and NotAllowedException
        if (failure instanceof ClientErrorException && NO_ROUTE.contains(status.getStatusCode())) {
            return answer(Status.NOT_FOUND, NO_SUCH_ROUTE.to(Audience.of(request)));
        }
        String what = request.getMethod() + " " + request.getPathInfo();
        if (status.equals(Status.INTERNAL_SERVER_ERROR)) {
            ApiLog.failed(what, failure);
            return answer(status, "The request failed. See BSTP1600E in the server log.");
        }
        String caller = Caller.of(request).at(request);
        if (failure instanceof MaskedException) {
            ConsoleMessage.ACTION_REFUSED.log(caller, what, describe(failure));
        } else if (status.equals(Status.FORBIDDEN) && Caller.of(request).roles().isLimited()) {
            ConsoleMessage.PORT_NOT_ALLOWED.log(caller, what, describe(failure));
        } else if (status.equals(Status.FORBIDDEN)) {
            ConsoleMessage.NOT_ALLOWED.log(caller, what, Caller.OPERATOR_ROLE, Caller.OPERATOR_ROLE);
        } else if (request.getMethod().equals("POST") && !PortAudit.hasLogged(request)) {
            ConsoleMessage.ACTION_REFUSED.log(caller, what, describe(failure));
        }
        String text = describe(failure, Audience.of(request), Caller.of(request).operator());
        return Response.fromResponse(answer(status, text))
                .header(ProgressHeaders.OUTCOME, failure instanceof StillReadingException ? "running" : null)
                .header(ProgressHeaders.NO_TRASH, failure instanceof NoTrashException ? "true" : null).build();
    }

    /** For the log, and for the answer to an operator's action. */
    public static String describe(RuntimeException failure) {
        return describe(failure, Audience.PROGRAM, true);
    }

    private static String describe(RuntimeException failure, Audience audience, boolean operator) {
        return (failure instanceof NoSuchPortException ? "this server has no listener port " : "")
                + Wording.message(failure, audience, operator);
    }

    private static StatusType status(RuntimeException failure) {
        if (failure instanceof WebApplicationException refused) {
            return refused.getResponse().getStatusInfo();
        } else if (failure instanceof IllegalArgumentException) {
            return Status.BAD_REQUEST;
        } else if (failure instanceof SecurityException) {
            return Status.FORBIDDEN;
        } else if (failure instanceof NoSuchElementException) {
            return Status.NOT_FOUND;
        } else if (failure instanceof PortRefusedException || failure instanceof IllegalStateException) {
            return Status.CONFLICT;
        } else if (failure instanceof JournalUnavailableException) {
            return Status.SERVICE_UNAVAILABLE;
        }
        return Status.INTERNAL_SERVER_ERROR;
    }

    private Response answer(StatusType status, String text) {
        if (Audience.isNavigation(request)) {
            String page = ViewServlet.problemOfApi(request, status.getStatusCode(), ShortText.cut(text));
            return Response.status(status).type("text/html;charset=UTF-8")
                    .entity(page.getBytes(StandardCharsets.UTF_8)).build();
        }
        // By this header the command tells the console's own failure from a proxy's.
        return Response.status(status).type(AnswerWriter.type(request))
                .header(ProgressHeaders.RELEASE, ProgressHeaders.VERSION)
                .entity(AnswerWriter.bytes(Message.cut(text), request)).build();
    }
}
