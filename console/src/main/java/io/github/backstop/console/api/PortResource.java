// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.Accepts;
import io.github.backstop.console.api.http.ProgressHeaders;
import io.github.backstop.console.api.http.RecordJson;
import io.github.backstop.console.api.http.ValueRule;
import io.github.backstop.console.api.model.HistoryEntry;
import io.github.backstop.console.api.model.Port;
import io.github.backstop.console.api.model.Setting;
import io.github.backstop.console.security.Caller;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.fleet.ports.PortConfiguration;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.ports.WaitingMessage;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The state, settings and recent events of ports. */
@Path("/")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Ports")
public class PortResource {

    /** A program that polls a port must not cost a connection each time. */
    private static final Duration QUEUE_AGE = Duration.ofSeconds(10);

    @Inject
    private Ports ports;
    @Inject
    private Fleet fleet;
    @Inject
    private HttpServletRequest request;

    public record PortList(List<Port> ports) { }

    public record PortSettings(List<Setting> settingsInForce) { }

    public record PortWaiting(
            @Schema(description = "The 100 messages that wait for a retry and will be moved first.")
            List<WaitingMessage> waitingMessages) { }

    public record PortHistory(List<HistoryEntry> history) { }

    @GET
    @Path("ports")
    @Operation(summary = "List the ports, those that need attention first.")
    @APIResponseSchema(value = PortList.class, responseCode = "200", responseDescription = "OK")
    public Response listPorts(@Parameter(description = "The fields to return, separated by commas.")
            @QueryParam("fields") @Accepts(ValueRule.ANY) @DefaultValue("") String fields,
            @Parameter(description = "fleet gives the answer of fleet/ports?missing=true instead. Default: server.")
            @QueryParam("scope") @Accepts(ValueRule.SCOPE) String scope) {
        if (QueryParameters.isFleet(scope)) {
            FleetResource.FleetPorts all = FleetResource.ports(fleet.view(), true, Caller.of(request));
            return Response.ok(RecordJson.object(Map.of("problem", all.problem(), "ports",
                    all.ports().stream().map(port -> only(fields, RecordJson.object(port))).toList()))).build();
        }
        Caller caller = Caller.of(request);
        List<PortSignals> deployed = ports.withQueues();
        FleetView view = fleet.recentView(deployed.stream().map(PortSignals::view).toList());
        Map<String, FleetPort> here = new HashMap<>(); // read once, as they may change during the sort
        deployed.forEach(port -> here.put(port.view().name(), onThisServer(port, view)));
        List<Port> own = deployed.stream().filter(port -> caller.sees(port.view().name()))
                .sorted(Comparator.comparing(port -> here.get(port.view().name())
                        .rank(port.backout().filter(queue -> queue.depth() > 0).isPresent())))
                .map(port -> Port.of(port, here.get(port.view().name()))).toList();
        JsonObject list = RecordJson.object(Map.of("ports",
                own.stream().map(port -> only(fields, RecordJson.object(port))).toList()));
        Response.ResponseBuilder answer = Response.ok(list);
        Stream.of(FleetScope.notice(fleet, "fleet"), MissingPorts.notice(view, caller)).filter(Objects::nonNull)
                .forEach(notice -> answer.header(ProgressHeaders.NOTICE, notice));
        return answer.build();
    }

    @GET
    @Path(ConsoleApi.PORT)
    @Operation(summary = "Get a port, what it does with a failing message, and its active and saved settings.")
    @APIResponse(responseCode = "200", description = "OK",
            content = @Content(schema = @Schema(
                    allOf = {Port.class, PortConfiguration.class, PortWaiting.class, PortSettings.class})))
    public JsonObject getPort(@PathParam("port") String port) {
        Port state = state(MissingPorts.explaining(fleet, () -> ports.withQueues(port)));
        JsonObjectBuilder details = RecordJson.JSON.createObjectBuilder(RecordJson.object(state));
        RecordJson.object(PortConfiguration.of(ports, port, QUEUE_AGE)).forEach(details::add);
        RecordJson.object(new PortWaiting(ports.waiting(port).first())).forEach(details::add);
        PortSettings settings = new PortSettings(ports.port(port).getSettingsInForce().stream()
                .map(setting -> Setting.of(setting, ports.sourceLabel(setting.getSource()))).toList());
        RecordJson.object(settings).forEach(details::add);
        return details.build();
    }

    @GET
    @Path(ConsoleApi.PORT + "/history")
    @Operation(summary = "List a port's last 200 events since it was deployed, newest first.")
    public PortHistory listPortEvents(@PathParam("port") String port) {
        return new PortHistory(MissingPorts.explaining(fleet, ports.port(port)::getHistory).stream()
                .map(HistoryEntry::of).toList());
    }

    private Port state(PortSignals port) {
        return Port.of(port, onThisServer(port, fleet.recentView(List.of(port.view()))));
    }

    private FleetPort onThisServer(PortSignals port, FleetView view) {
        return FleetPort.onOneServer(port.view(), fleet.flow().stall(port.view()), view.ports().stream()
                .filter(one -> one.name().equals(port.view().name())).flatMap(one -> one.gone().stream()).toList());
    }

    private static JsonObject only(String fields, JsonObject port) {
        if (fields.isBlank()) {
            return port;
        }
        JsonObjectBuilder some = RecordJson.JSON.createObjectBuilder();
        Stream.of(fields.split(",")).map(String::strip).filter(port::containsKey)
                .forEach(field -> some.add(field, port.get(field)));
        return some.build();
    }
}
