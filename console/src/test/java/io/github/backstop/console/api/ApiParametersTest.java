// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.FakeDeadLetters;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class ApiParametersTest {
    @RegisterExtension
    static final ApiRuntime API = new ApiRuntime();

    private static final Map<String, String> SAMPLES = Map.of("place", "BACKOUT", "most", "7", "body", "9", "filter",
            "DESTQ(A)", "perSecond", "2.5", "dryRun", "true", "messageId", "ID:99", "target", "B", "dryrun", "true");

    /** Each operation that the API has invoked, with its arguments. */
    private final List<String> invoked = new ArrayList<>();

    @BeforeEach
    void recordInvocations() throws Exception {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        FakePort.full("orders").in(server);
        new FakeDeadLetters().in(server, "orders");
        API.server = (MBeanServer) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {MBeanServer.class}, (self, method, arguments) -> {
                    if (method.getName().equals("invoke")) {
                        invoked.add(Arrays.deepToString(arguments));
                    }
                    try {
                        return method.invoke(server, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });
    }

    @ParameterizedTest
    @MethodSource("routes")
    void eachParameterReachesThePortOrIsRefused(Route route) {
        send(route.request());
        List<String> without = List.copyOf(invoked);

        for (Map.Entry<String, String> sample : SAMPLES.entrySet()) {
            if (send(route.request().parameter(sample.getKey(), sample.getValue())) == 400) {
                assertThat(invoked).as(sample.getKey()).isEmpty();
            } else {
                assertThat(invoked).as(sample.getKey()).isNotEqualTo(without);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"startRedrive, dryRun, 1", "startRedrive, dryRun, ''", "startRedrive, most, 0.5",
        "startRedrive, most, ''", "workOnQueue, messageId, ''", "workOnQueue, messageId, ' '",
        "deleteMessage, place, ''", "listMessages, most, abc", "listMessages, most, 3000", "getMessage, body, 70000"})
    void anInvalidValueIsRefused(String route, String name, String value) {
        Http http = Route.named(route).request().parameter(name, value);

        assertThat(send(http)).isEqualTo(400);
        assertThat(http.body.toString()).contains("invalid value", " for " + name);
        assertThat(invoked).isEmpty();
    }

    @Test
    void spacesAroundAValueDoNotChangeIt() {
        send(Route.named("startRedrive").request().parameter("dryRun", " true ").parameter("most", " 7"));
        assertThat(invoked).filteredOn(call -> call.contains("redrive")).singleElement().asString()
                .contains("7, 1000000.0, true");
    }

    @Test
    void eachConditionReachesTheSearch() {
        send(ApiRuntime.request("GET /failed-messages?port=P&queue=Q&group=G&correlationId=C&property=a%3Db&text=T"
                + "&from=2026-01-01T01:00:00%2B01:00&to=2026-01-02T00:00:00Z&cursor=c2"));
        assertThat(invoked).singleElement().asString().contains("port=P", "queue=Q", "group=G", "correlationId=C",
                "property=a=b", "text=T", "from=Optional[2026-01-01T00:00:00Z]", "to=Optional[2026-01-02", "c2");
    }

    @Test
    void aRepeatedParameterIsRefused() {
        assertThat(send(Route.named("startRedrive").request().parameter("dryRun", "false", "true"))).isEqualTo(400);
        assertThat(invoked).isEmpty();
    }

    @Test
    void parametersInAJsonBodyAreRefused() {
        assertThat(send(Route.named("startRedrive").request().content("{\"dryRun\":true}"))).isEqualTo(400);
        assertThat(invoked).isEmpty();
        assertThat(send(Route.named("startRedrive").request().content("{}"))).isEqualTo(200);
    }

    /** FailedMessageApiTest checks the parameters of the history against the real journal. */
    static Stream<Route> routes() {
        return Route.except("getOpenApi", "listHistory");
    }

    private int send(Http http) {
        invoked.clear();
        API.failures.asked.clear();
        API.send(http);
        invoked.addAll(API.failures.asked);
        return http.status;
    }
}
