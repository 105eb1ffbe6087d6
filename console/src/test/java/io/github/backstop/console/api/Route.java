// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.testing.Http;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A resource method, and a valid request to it. */
record Route(String name, String method, String template) {

    static Stream<Route> all() {
        return new ConsoleApi().getClasses().stream().flatMap(type -> Stream.of(type.getMethods()))
                .filter(method -> method.isAnnotationPresent(Path.class))
                .map(method -> new Route(method.getName(), method.isAnnotationPresent(POST.class) ? "POST" : "GET",
                        "/" + method.getAnnotation(Path.class).value().replaceAll(":[^}]*", "")))
                .sorted(Comparator.comparing(Route::name));
    }

    static Stream<Route> except(String... names) {
        return all().filter(route -> !List.of(names).contains(route.name));
    }

    static Route named(String name) {
        return all().filter(route -> route.name.equals(name)).findFirst().orElseThrow();
    }

    Http request() {
        Http http = ApiRuntime.request(method + " " + template.replace("{port}", "orders")
                .replace("{messageId}", "ID:4711").replace("{id}", "j1"));
        return switch (name) {
            case "startPorts", "stopPorts", "retirePort", "applySettings" -> http.parameter("port", "orders");
            case "listWaitingMessages" -> http.parameter("port", "orders");
            case "searchQueues" -> http.parameter("port", "orders").parameter("text", "4711");
            case "retryWaiting", "moveWaiting" -> http.parameter("port", "orders").parameter("id", "ID:4711");
            case "startResend", "exportFailedMessages" -> http.parameter("group", "g1");
            case "startMove" -> http.parameter("group", "g1").parameter("target", "PARKED");
            case "startDelete" -> http.parameter("group", "g1").parameter("confirm", "3");
            case "getFailedMessage", "downloadBody", "downloadDeleted", "restoreDeleted" ->
                    http.parameter("id", "m1");
            case "eraseHistory" -> http.parameter("id", "ID:4711");
            case "editAndResend" -> http.parameter("id", "m1").header("Content-Type", "text/plain").content("Hi");
            case "reportMoves" -> http.header("Content-Type", "application/json").content("[]");
            default -> http;
        };
    }
}
