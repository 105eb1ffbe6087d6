// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.ConsoleSession;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** What a client needs before its first call. */
@Path("/")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Session")
public class SessionResource {

    @Inject
    private HttpServletRequest request;

    public record Session(
            @Schema(description = "As the server knows the user.") String user,
            @Schema(description = "What the user may do.", enumeration = {Caller.VIEWER_ROLE, Caller.OPERATOR_ROLE})
            String role,
            @Schema(description = "For the X-Backstop-Token header of a POST.") String token) { }

    @GET
    @Path("session")
    @Operation(summary = "Get the caller's role and the token for changes.")
    public Session getSession() {
        Caller caller = Caller.of(request);
        return new Session(caller.user(), caller.role(), ConsoleSession.of(request).tokenOfLogin());
    }

    @GET
    @Path("openapi.json")
    @Operation(summary = "Get this document.")
    @APIResponse(responseCode = "200", description = "OpenAPI 3.0.",
            content = @Content(schema = @Schema(type = SchemaType.OBJECT)))
    public Response getOpenApi() {
        return Response.ok(Objects.requireNonNull(SessionResource.class.getResourceAsStream("openapi.json"),
                "the build did not generate openapi.json"), MediaType.APPLICATION_JSON).build();
    }
}
