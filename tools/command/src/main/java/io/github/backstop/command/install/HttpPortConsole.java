// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.install;

import io.github.backstop.cli.ConsoleRequests;
import io.github.backstop.description.install.PortConsole;
import io.github.backstop.description.install.Subscription;
import io.github.backstop.description.server.RefusedException;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.json.JSONArray;
import org.json.JSONObject;

/** The ports of one server, by its console's API. */
final class HttpPortConsole implements PortConsole {
    private static final Set<String> DELIVERING = Set.of("Started", "Standby");
    private static final Set<String> STOPS_ON_PURPOSE = Set.of("OPERATOR", "INITIAL_STATE", "MEMBER", "BEAN");

    private final ConsoleRequests requests;

    HttpPortConsole(ConsoleRequests requests) {
        this.requests = requests;
    }

    @Override
    public Map<String, PortState> ports() throws IOException, InterruptedException, RefusedException {
        Map<String, PortState> ports = new TreeMap<>();
        objects(get("api/ports?fields=name,condition,stoppedBy,reason,diagnosis"), "ports")
                .forEach(port -> ports.put(port.getString("name"), state(port)));
        // Only the health check tells what this server lacks, when others of its fleet have the port.
        Map<String, Object> conditions = objects(get("health"), "checks")
                .filter(check -> check.optString("name").equals("backstop-port-conditions")).findFirst()
                .map(check -> check.getJSONObject("data").toMap()).orElse(Map.of());
        for (Map.Entry<String, Object> port : conditions.entrySet()) {
            if (!ports.containsKey(port.getKey())) {
                ports.put(port.getKey(), port.getValue().equals("Refused")
                        ? new PortState(Health.REFUSED, "Refused. " + refusal(port.getKey()))
                        : new PortState(Health.MISSING, "Missing"));
            }
        }
        return ports;
    }

    private static PortState state(JSONObject port) {
        String condition = port.getString("condition");
        String stoppedBy = port.optString("stoppedBy");
        boolean stopped = condition.equals("Stopped") && !stoppedBy.equals("CLOSED");
        if (DELIVERING.contains(condition) || (stopped && STOPS_ON_PURPOSE.contains(stoppedBy))) {
            return new PortState(Health.GOOD, condition + (stopped ? " by " + stoppedBy : ""));
        }
        if (stopped && stoppedBy.equals("CONFIGURATION")) {
            return new PortState(Health.REFUSED, "Stopped. " + port.optString("reason"));
        }
        String diagnosis = port.optString("diagnosis");
        return new PortState(stopped ? Health.STOPPED : Health.UNSETTLED,
                diagnosis.startsWith(condition) ? diagnosis : (condition + ". " + diagnosis).strip());
    }

    private String refusal(String port) throws IOException, InterruptedException, RefusedException {
        return objects(get("api/fleet/ports?missing=true"), "ports").filter(one -> one.getString("name").equals(port))
                .map(one -> one.optString("problem")).findFirst().orElse("");
    }

    @Override
    public Optional<Subscription> subscription(String port) throws IOException, InterruptedException, RefusedException {
        Map<String, String> settings = new HashMap<>();
        objects(get("api/ports/" + encoded(port).replace("%2F", "/")), "settingsInForce")
                .forEach(setting -> settings.put(setting.getString("name"), setting.optString("value")));
        return Subscription.of(settings, UnaryOperator.identity());
    }

    @Override
    public void apply(String port) throws IOException, InterruptedException, RefusedException {
        post("api/apply-settings?scope=server&port=" + encoded(port));
    }

    @Override
    public void retire(String port) throws IOException, InterruptedException, RefusedException {
        post("api/retire-port?port=" + encoded(port));
    }

    private JSONObject get(String path) throws IOException, InterruptedException, RefusedException {
        try {
            return requests.get(path);
        } catch (ConsoleRequests.DeniedException denied) {
            throw new RefusedException(denied.getMessage());
        }
    }

    private void post(String path) throws IOException, InterruptedException, RefusedException {
        try {
            requests.post(path);
        } catch (ConsoleRequests.DeniedException denied) {
            throw new RefusedException(denied.getMessage());
        }
    }

    private static Stream<JSONObject> objects(JSONObject answer, String name) {
        JSONArray array = answer.optJSONArray(name, new JSONArray());
        return IntStream.range(0, array.length()).mapToObj(array::getJSONObject);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
