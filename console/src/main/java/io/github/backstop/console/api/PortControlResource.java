// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.ErrorMapper;
import io.github.backstop.console.api.http.PortAudit;
import io.github.backstop.console.api.model.Message;
import io.github.backstop.console.jmx.NoSuchPortException;
import io.github.backstop.console.jmx.PortRefusedException;
import io.github.backstop.console.ports.PortStory;
import io.github.backstop.console.ports.PortView;
import io.github.backstop.console.ports.Ports;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Starts and stops ports. */
@Path("/")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Ports")
public class PortControlResource {

    @Inject
    private Ports ports;
    @Inject
    private HttpServletRequest request;

    public record PortResult(
            @Schema(description = "Name of the port.") String port,
            @Schema(description = "False if the port refused.") boolean done,
            @Schema(description = "Its state now, or why it refused.") String message) { }

    public record PortResults(@Schema(description = "A summary.") String message, List<PortResult> results) { }

    @POST
    @Path(ConsoleApi.PORT + "/start")
    @Operation(summary = "Start a port, and wait until it has started or failed.")
    public Message startPort(@PathParam("port") String port) {
        return change(port, "start", (name, operator) -> {
            ports.start(name, operator);
            if (ports.view(name).stoppedBy().equals("CONFIGURATION")) {
                throw new PortRefusedException(name + " did not start, it is " + state(name));
            }
        });
    }

    @POST
    @Path(ConsoleApi.PORT + "/stop")
    @Operation(summary = "Stop a port, and wait for its deliveries in flight.")
    public Message stopPort(@PathParam("port") String port) {
        return change(port, "stop", ports::stop);
    }

    @POST
    @Path(ConsoleApi.PORT + "/start-everywhere")
    @Operation(summary = "Start a port on all servers of its cluster (stopScope=CLUSTER).")
    public Message startPortEverywhere(@PathParam("port") String port) {
        return change(port, "start everywhere", ports::startEverywhere);
    }

    @POST
    @Path(ConsoleApi.PORT + "/stop-everywhere")
    @Operation(summary = "Stop a port on all servers of its cluster (stopScope=CLUSTER).")
    public Message stopPortEverywhere(@PathParam("port") String port) {
        return change(port, "stop everywhere", ports::stopEverywhere);
    }

    @POST
    @Path("start-ports")
    @Operation(summary = "Start several ports. If one refuses, the others still start and the status is 409.")
    @APIResponseSchema(value = PortResults.class, responseCode = "200", responseDescription = "OK")
    public Response startPorts(@Parameter(required = true) @QueryParam("port") List<String> names) {
        return changeEach(names, this::startPort);
    }

    @POST
    @Path("stop-ports")
    @Operation(summary = "Stop several ports. If one refuses, the others still stop and the status is 409.")
    @APIResponseSchema(value = PortResults.class, responseCode = "200", responseDescription = "OK")
    public Response stopPorts(@Parameter(required = true) @QueryParam("port") List<String> names) {
        return changeEach(names, this::stopPort);
    }

    private Response changeEach(List<String> names, Function<String, Message> action) {
        if (names.isEmpty()) {
            throw new IllegalArgumentException("parameter 'port' is required");
        }
        List<String> known = ports.list().stream().map(PortView::name).toList();
        for (String name : names) {
            if (!known.contains(name)) {
                throw new NoSuchPortException(name);
            }
        }
        List<PortResult> results = names.stream().distinct().map(name -> attempt(name, action)).toList();
        List<String> refused = results.stream().filter(result -> !result.done()).map(PortResult::port).toList();
        String summary = "Done for " + (results.size() - refused.size()) + " of " + results.size() + " ports."
                + (refused.isEmpty() ? "" : " Refused: " + String.join(", ", refused));
        return Response.status(refused.isEmpty() ? Response.Status.OK : Response.Status.CONFLICT)
                .entity(new PortResults(summary, results)).build();
    }

    private static PortResult attempt(String port, Function<String, Message> action) {
        try {
            return new PortResult(port, true, action.apply(port).message());
        } catch (PortRefusedException | NoSuchPortException refused) {
            return new PortResult(port, false, ErrorMapper.describe(refused));
        }
    }

    private Message change(String port, String verb, BiConsumer<String, String> action) {
        return new PortAudit(request, port, verb).run(operator -> {
            action.accept(port, operator);
            return port + " is now " + state(port);
        });
    }

    // a start may have failed at once, and an operator should not have to look for it
    private String state(String port) {
        PortView view = ports.view(port);
        String because = view.isStarted() || PortStory.reason(view).isEmpty() ? "" : ": " + PortStory.reason(view);
        return PortStory.state(view).toLowerCase(Locale.ROOT) + because;
    }
}
