// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages;

import io.github.backstop.console.access.PortGuard;
import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.pages.html.Link;
import io.github.backstop.console.pages.html.Templates;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.ViewServlet;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.LoginFilter;
import io.github.backstop.console.security.PortRoles;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetPort;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives a user whose role differs from port to port the role for this page, or refuses it. Mapped in web.xml, behind
 * the {@link LoginFilter}. The API has a filter of its own, which knows the route.
 */
public class PagePortFilter extends HttpFilter {

    private static final Set<String> LISTS = Set.of("failures", "messages", "history");
    private static final long serialVersionUID = 1L;

    @Inject transient FailedMessages messages;
    @Inject transient BulkJobs jobs;
    transient Supplier<Stream<String>> ports;

    /** Shown in place of a list of all ports. */
    public record Choice(Visit visit, List<String> ports) { }

    @Inject
    void setFleet(Fleet fleet) {
        ports = () -> fleet.view().allPorts().stream().map(FleetPort::name);
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Caller caller = Caller.of(request);
        if (caller != null && caller.roles().isLimited()) {
            PortGuard guard = new PortGuard(messages, jobs, caller);
            guard.guards(request);
            if (!request.getServletPath().equals("/api") && !admit(guard, request, response)) {
                return;
            }
        }
        chain.doFilter(request, response);
    }

    private boolean admit(PortGuard guard, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        Visit visit = Visit.of(request);
        try {
            List<String> concerned = concerned(guard, visit.link());
            if (LISTS.contains(visit.link().path()) && concerned.equals(PortGuard.ALL_PORTS)
                    && !visit.caller().sees(PortRoles.ALL)) {
                Templates.send(response, new View("choosePort", new Choice(visit,
                        ports.get().filter(visit.caller()::sees).sorted().toList())));
                return false;
            }
            guard.admit(concerned).sends(request);
            return true;
        } catch (RuntimeException refused) {
            ViewServlet.send(response, visit, ViewServlet.problem(visit, refused));
            return false;
        }
    }

    private static List<String> concerned(PortGuard guard, Link page) {
        return switch (page.path()) {
            case "./", "ports", "jobs", "logout" -> PortGuard.OWN_PORTS;
            case "port", "port/state", "port/messages", "port/message" ->
                    guard.place(page.get("name"), page.all("place"));
            case "failures", "messages" -> List.of(page.get("port"));
            case "history" -> guard.history(page.get("port"), page.get("job"));
            case "job" -> guard.job(page.get("id"));
            case "explain" -> page.get("port").isEmpty() ? PortGuard.OWN_PORTS : List.of(page.get("port"));
            case "message", "edit" -> guard.selection(List.of(page.get("id")), List.of());
            case "deleted" -> guard.deleted(page.get("id"));
            case "confirm" -> page.get("verb").equals("move") ? PortGuard.ALL_PORTS
                    : guard.selection(page.all("id"), page.all("port"));
            default -> PortGuard.ALL_PORTS;
        };
    }
}
