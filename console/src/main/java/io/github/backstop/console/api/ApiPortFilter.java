// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.access.PortGuard;
import io.github.backstop.console.security.Caller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Gives a caller whose role differs from port to port the role for this request, or refuses it. */
@Provider
public class ApiPortFilter implements ContainerRequestFilter {

    /** These use a port only as the way to its queue manager. */
    private static final Set<Class<?>> BEYOND_THE_PORT = Set.of(DeadLetterResource.class, QueueWorkResource.class);

    @Context
    private ResourceInfo resource;
    @Context
    private HttpServletRequest request;

    @Override
    public void filter(ContainerRequestContext context) {
        if (!Caller.of(request).roles().isLimited()) {
            return;
        }
        PortGuard guard = PortGuard.of(request);
        Method method = resource.getResourceMethod();
        List<String> ports = ports(guard, method, context.getUriInfo());
        boolean changes = context.getMethod().equals("POST") && !method.getName().equals("cancelSearch");
        (changes ? guard.admitOperator(ports) : guard.admit(ports)).sends(request);
    }

    private static List<String> ports(PortGuard guard, Method method, UriInfo uri) {
        // a target can be any queue, also another port's, and an origin any port
        if (BEYOND_THE_PORT.contains(method.getDeclaringClass())
                || Stream.of("target", "origin").flatMap(name -> query(uri, name).stream())
                        .anyMatch(value -> !value.isBlank())) {
            return PortGuard.ALL_PORTS;
        }
        String port = uri.getPathParameters().getFirst("port");
        return port != null ? guard.place(port, query(uri, "place")) : switch (method.getName()) {
            case "getSession", "getOpenApi", "getJournalStatus", "listPorts", "listJobs", "cancelSearch",
                    "listServers", "listFleetPorts" -> PortGuard.OWN_PORTS;
            case "getJob", "cancelJob", "resumeJob", "undoJob", "downloadOriginal" ->
                    guard.job(uri.getPathParameters().getFirst("id"));
            case "downloadDeleted", "restoreDeleted" -> guard.deleted(first(uri, "id"));
            case "listHistory" -> guard.history(first(uri, "port"), first(uri, "job"));
            case "startPorts", "stopPorts", "retirePort", "listFailureGroups", "listFailedMessages",
                    "listWaitingMessages", "retryWaiting", "moveWaiting", "applySettings", "searchQueues" ->
                    PortGuard.named(query(uri, "port"));
            case "getFailedMessage", "downloadBody", "exportFailedMessages", "editAndResend", "startResend",
                    "startDelete" -> guard.selection(query(uri, "id"), query(uri, "port"));
            default -> PortGuard.ALL_PORTS;
        };
    }

    private static String first(UriInfo uri, String name) {
        return query(uri, name).stream().findFirst().orElse("");
    }

    private static List<String> query(UriInfo uri, String name) {
        return uri.getQueryParameters().getOrDefault(name, List.of());
    }
}
