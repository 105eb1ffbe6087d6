// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static io.github.backstop.console.text.Wording.parameter;

import io.github.backstop.console.api.http.Accepts;
import io.github.backstop.console.api.http.ErrorMapper;
import io.github.backstop.console.api.http.ParameterCheck;
import io.github.backstop.console.api.http.PortAudit;
import io.github.backstop.console.api.http.ProgressHeaders;
import io.github.backstop.console.api.http.ValueRule;
import io.github.backstop.console.api.model.Message;
import io.github.backstop.console.text.InvalidRequestException;
import io.github.backstop.fleet.member.CommandOutcome;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.FleetServer;
import io.github.backstop.fleet.member.RollingApply;
import io.github.backstop.fleet.member.ServerPort;
import io.github.backstop.fleet.ports.CommandEffect;
import io.github.backstop.fleet.ports.FirstDeliveries;
import io.github.backstop.fleet.ports.NoSuchPortException;
import io.github.backstop.fleet.ports.PortCommand;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.Ports;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Starts and stops ports, and applies their saved settings. */
@Path("/")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Ports")
public class PortControlResource {

    private static final String SERVER = "A name or id from fleet/servers. In a fleet, give this or scope.";
    private static final String SCOPE = "server: on the server that answers. It is the default outside a fleet.";
    private static final String EVERYWHERE = "On all servers, and not only on the one that answers.";

    @Inject
    private Ports ports;

    @Inject
    private Fleet fleet;
    @Inject
    private HttpServletRequest request;

    public record PortResult(
            @Schema(description = "Name of the port.") String port,
            @Schema(description = "False if the port refused.") boolean done,
            @Schema(description = "Its state now, or why it refused.") String message) { }

    public record PortResults(@Schema(description = "A summary.") String message, List<PortResult> results) { }

    @POST
    @Path(ConsoleApi.PORT + "/start")
    @Operation(summary = "Start a port on one server, and wait until it has started or failed.")
    @APIResponseSchema(value = Message.class, responseCode = "200", responseDescription = "OK")
    public Response startPort(@PathParam("port") String port,
            @Parameter(description = SERVER) @QueryParam("server") @Accepts(ValueRule.TEXT) String server,
            @Parameter(description = SCOPE) @QueryParam("scope") @Accepts(ValueRule.THIS_SERVER) String scope) {
        return changeOne(PortCommand.START, port, server, scope);
    }

    @POST
    @Path(ConsoleApi.PORT + "/stop")
    @Operation(summary = "Stop a port on one server, and wait for its deliveries in flight.")
    @APIResponseSchema(value = Message.class, responseCode = "200", responseDescription = "OK")
    public Response stopPort(@PathParam("port") String port,
            @Parameter(description = SERVER) @QueryParam("server") @Accepts(ValueRule.TEXT) String server,
            @Parameter(description = SCOPE) @QueryParam("scope") @Accepts(ValueRule.THIS_SERVER) String scope) {
        return changeOne(PortCommand.STOP, port, server, scope);
    }

    @POST
    @Path(ConsoleApi.PORT + "/start-everywhere")
    @Operation(summary = "Start a port on all servers that share the journal, or on its cluster (stopScope=CLUSTER).")
    public Message startPortEverywhere(@PathParam("port") String port) {
        return changeEverywhere(PortCommand.START, port);
    }

    @POST
    @Path(ConsoleApi.PORT + "/stop-everywhere")
    @Operation(summary = "Stop a port on all servers that share the journal, or on its cluster (stopScope=CLUSTER). "
            + "It stays stopped on a server that starts later.")
    public Message stopPortEverywhere(@PathParam("port") String port) {
        return changeEverywhere(PortCommand.STOP, port);
    }

    @POST
    @Path("start-ports")
    @Operation(summary = "Start several ports. If one refuses, the others still start and the status is 409.")
    @APIResponseSchema(value = PortResults.class, responseCode = "200", responseDescription = "OK")
    public Response startPorts(@Parameter(required = true) @QueryParam("port") List<String> names,
            @Parameter(description = EVERYWHERE) @QueryParam("everywhere") @Accepts(ValueRule.FLAG)
            @DefaultValue("false") Boolean everywhere,
            @Parameter(description = SCOPE) @QueryParam("scope") @Accepts(ValueRule.THIS_SERVER) String scope) {
        return changeEach(PortCommand.START, names, everywhere, scope);
    }

    @POST
    @Path("stop-ports")
    @Operation(summary = "Stop several ports. If one refuses, the others still stop and the status is 409.")
    @APIResponseSchema(value = PortResults.class, responseCode = "200", responseDescription = "OK")
    public Response stopPorts(@Parameter(required = true) @QueryParam("port") List<String> names,
            @Parameter(description = EVERYWHERE) @QueryParam("everywhere") @Accepts(ValueRule.FLAG)
            @DefaultValue("false") Boolean everywhere,
            @Parameter(description = SCOPE) @QueryParam("scope") @Accepts(ValueRule.THIS_SERVER) String scope) {
        return changeEach(PortCommand.STOP, names, everywhere, scope);
    }

    /** The port is a parameter, because a new word behind its name would hide a port whose name ends in it. */
    @POST
    @Path("apply-settings")
    @Operation(summary = "Make a port's saved settings active, on one server at a time. At the first server that "
            + "cannot, it goes no further and the status is 409.")
    public Message applySettings(@Parameter(required = true) @QueryParam("port") @Accepts(ValueRule.TEXT) String port,
            @Parameter(description = "A name or id from fleet/servers. Default: all servers.") @QueryParam("server")
            @Accepts(ValueRule.TEXT) String server,
            @Parameter(description = "server limits it to the server that answers. Default: fleet.")
            @QueryParam("scope") @Accepts(ValueRule.SCOPE) String scope) {
        if (port == null) {
            throw ParameterCheck.missing("port");
        }
        if (server != null && scope != null) {
            throw new InvalidRequestException("%s has no effect beside %s", parameter("scope"), parameter("server"));
        }
        return new PortAudit(request, port, "apply" + (server == null ? "" : " on " + server)).run(operator -> {
            RollingApply apply = new RollingApply(fleet, port, operator);
            if (scope != null && !QueryParameters.isFleet(scope)) {
                return MissingPorts.explaining(fleet, apply::here);
            }
            return MissingPorts.explaining(fleet, () -> server == null ? apply.everywhere() : apply.on(server.strip()));
        });
    }

    private Response changeOne(PortCommand verb, String port, String server, String scope) {
        requireOneScope(verb, server != null, scope);
        Message done = onServer(verb, port, server, new FirstDeliveries());
        diagnose(verb, List.of(port), server != null);
        return Response.ok(done)
                .header(ProgressHeaders.NOTICE, server == null ? onlyHere(verb) : null).build();
    }

    /** A start on this server alone must not wait for the fleet's database. */
    private void diagnose(PortCommand verb, List<String> names, boolean inFleet) {
        if (verb == PortCommand.START) {
            List<PortView> own = ports.named(names);
            StartDiagnosis.tell(request, !inFleet ? own.stream().map(FleetPort::alone).toList()
                    : fleet.view(own).ports().stream().filter(port -> names.contains(port.name())).toList());
        }
    }

    private void requireOneScope(PortCommand verb, boolean otherwiseGiven, String scope) {
        if (otherwiseGiven && scope != null) {
            throw new InvalidRequestException("%s has no effect beside %s or %s", parameter("scope"),
                    parameter("server"), parameter("everywhere"));
        } else if (!otherwiseGiven && scope == null) {
            FleetScope.requireForPort(fleet, verb);
        }
    }

    private Message changeEverywhere(PortCommand verb, String port) {
        Message done = MissingPorts.explaining(fleet, () -> everywhere(verb, List.of(port)).apply(port));
        diagnose(verb, List.of(port), true);
        return done;
    }

    private String onlyHere(PortCommand verb) {
        return FleetScope.notice(fleet, word(verb) + "-everywhere");
    }

    private Response changeEach(PortCommand verb, List<String> names, boolean everywhere, String scope) {
        if (names.isEmpty()) {
            throw ParameterCheck.missing("port");
        }
        requireOneScope(verb, everywhere, scope);
        Set<String> known = new HashSet<>(ports.names());
        if (everywhere) {
            known.addAll(fleet.portsElsewhere());
        }
        for (String name : names) {
            if (!known.contains(name)) {
                throw MissingPorts.explained(fleet, new NoSuchPortException(name));
            }
        }
        FirstDeliveries deliveries = new FirstDeliveries();
        Function<String, Message> action = everywhere ? everywhere(verb, names)
                : port -> onServer(verb, port, null, deliveries);
        List<PortResult> results = names.stream().distinct().map(name -> attempt(name, action)).toList();
        diagnose(verb, names, everywhere);
        List<String> refused = results.stream().filter(result -> !result.done()).map(PortResult::port).toList();
        String summary = "Done for " + (results.size() - refused.size()) + " of " + results.size() + " ports."
                + (refused.isEmpty() ? "" : " Refused: " + String.join(", ", refused));
        return Response.status(refused.isEmpty() ? Response.Status.OK : Response.Status.CONFLICT)
                .header(ProgressHeaders.NOTICE, everywhere ? null : onlyHere(verb))
                .entity(new PortResults(summary, results)).build();
    }

    private static PortResult attempt(String port, Function<String, Message> action) {
        try {
            return new PortResult(port, true, action.apply(port).message());
        } catch (PortRefusedException | NoSuchPortException refused) {
            return new PortResult(port, false, ErrorMapper.describe(refused));
        }
    }

    /** @param server null for this one */
    private Message onServer(PortCommand verb, String port, String server, FirstDeliveries deliveries) {
        return new PortAudit(request, port, word(verb) + (server == null ? "" : " on " + server)).run(operator ->
                server == null ? here(verb, port, operator, deliveries)
                        : fleet.on(server.strip(), verb, port, operator).require());
    }

    private String here(PortCommand verb, String port, String operator, FirstDeliveries deliveries) {
        try {
            CommandEffect effect = verb.run(ports, port, operator, deliveries);
            fleet.recentPorts().changed(port); // the next request may go to another server
            return port + " is now " + effect.text();
        } catch (NoSuchPortException notHere) {
            if (!fleet.portsElsewhere().contains(port)) {
                throw MissingPorts.explained(fleet, notHere);
            }
            throw new NoSuchPortException(port + "; it is on "
                    + fleet.servers(port).stream().map(ServerPort::server).filter(FleetServer::answers)
                            .map(FleetServer::name).collect(Collectors.joining(", "))
                    + ". Name a server, or use " + word(verb) + "-everywhere");
        }
    }

    /** Returns the action for each port. The first that needs the fleet sends the command for all, in one wait. */
    private Function<String, Message> everywhere(PortCommand verb, List<String> names) {
        List<String> viaFleet = fleet.isShared() ? withoutClusters(names) : List.of();
        Map<String, CommandOutcome> outcomes = new HashMap<>();
        FirstDeliveries deliveries = new FirstDeliveries();
        return port -> new PortAudit(request, port, word(verb) + " everywhere").run(operator -> {
            if (!viaFleet.contains(port)) {
                return onCluster(verb, port, operator, deliveries);
            } else if (outcomes.isEmpty()) {
                outcomes.putAll(fleet.everywhere(verb, viaFleet, operator));
            }
            return outcomes.get(port).require();
        });
    }

    /** A port with a cluster tells the others itself. Only the fleet can lift a stop that it has recorded. */
    private List<String> withoutClusters(List<String> names) {
        List<PortView> own = ports.named(names);
        Set<String> clustered = own.stream().filter(PortView::hasCluster).map(PortView::name)
                .collect(Collectors.toCollection(HashSet::new));
        fleet.view(own).ports().stream().filter(port -> port.stoppedEverywhere().isPresent())
                .forEach(port -> clustered.remove(port.name()));
        return names.stream().filter(name -> !clustered.contains(name)).toList();
    }

    private String onCluster(PortCommand verb, String port, String operator, FirstDeliveries deliveries) {
        if (verb == PortCommand.START) {
            PortView before = ports.view(port);
            ports.port(port).startEverywhere(operator);
            deliveries.await(ports, before);
        } else {
            ports.port(port).stopEverywhere(operator);
        }
        fleet.recentPorts().changed(port);
        return port + " is now " + CommandEffect.of(ports.view(port)).text();
    }

    private static String word(PortCommand verb) {
        return verb.name().toLowerCase(Locale.ROOT);
    }
}
