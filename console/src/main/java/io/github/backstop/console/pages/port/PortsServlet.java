// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.ViewServlet;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.ports.Ports;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import java.util.NoSuchElementException;

/** The overview, a port's page, and the parts that these load. */
@WebServlet({"", "/ports", "/port", "/port/state", "/port/messages", "/port/message"})
public class PortsServlet extends ViewServlet {

    private static final long serialVersionUID = 1L;

    @Inject transient Ports ports;
    @Inject transient PortRows rows;
    @Inject transient Journal journal;

    @Override
    protected View view(Visit visit) {
        String place = visit.choice("place", "INPUT", "BACKOUT", "DEAD_LETTER");
        return switch (visit.link().path()) {
            case "port" -> new View("port/page", rows.page(visit));
            case "port/state" -> new View("port/state", rows.page(visit));
            case "port/messages" -> new View("port/messages", QueueHead.of(visit, place, ports));
            case "port/message" -> new View("port/message", QueuedMessagePage.of(visit, place, ports));
            case "ports" -> new View("overview/table", rows.overview(visit, journal.status()));
            default -> new View("overview/page", rows.overview(visit, journal.status()));
        };
    }

    @Override
    protected String notFound(Visit visit, NoSuchElementException missing) {
        return visit.get("name").equals(missing.getMessage()) ? "This server has no listener port " + visit.get("name")
                + ". It may have been retired." : missing.getMessage();
    }
}
