// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.PortAudit;
import io.github.backstop.console.api.model.Message;
import io.github.backstop.fleet.ports.Ports;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Acts on a port that an outage has paused. */
@Path("/")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Ports")
public class OutageResource {
    @Inject
    private Ports ports;
    @Inject
    private HttpServletRequest request;

    @POST
    @Path(ConsoleApi.PORT + "/try-now")
    @Operation(summary = "Make a paused port try at once. Does not wait for the result; 409 if it is not paused.")
    public Message tryPortNow(@PathParam("port") String port) {
        return new PortAudit(request, port, "try now").run(operator -> {
            ports.port(port).tryNow(operator);
            return port + " is trying now, and resumes if the outage is over";
        });
    }

    @POST
    @Path(ConsoleApi.PORT + "/dismiss-outage")
    @Operation(summary = "Resume a paused port, and count failures against their messages; 409 if it is not paused.")
    public Message dismissOutage(@PathParam("port") String port) {
        return new PortAudit(request, port, "dismiss the outage").run(operator -> {
            ports.port(port).dismissOutage(operator);
            return port + " resumes; failures count against their messages until one succeeds";
        });
    }
}
