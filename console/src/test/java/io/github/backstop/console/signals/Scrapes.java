// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.journal.JournalStatus;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.ports.Ports;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;

/** Metrics as a scraper gets them. */
public final class Scrapes {

    static final JournalStatus HEALTHY_JOURNAL = new JournalStatus(true, true, "file", "", "", 0, 0);

    private Scrapes() { }

    static String at(Ports ports, Instant now) {
        OpenMetrics metrics = new OpenMetrics();
        MetricsText.write(metrics, ports.signals(), ports.transactions(), now);
        return metrics.toString();
    }

    public static String accepting(String accept, Ports ports, JournalStatus journal) throws IOException {
        Http http = Http.get("/metrics", null).header("Accept", accept);
        new MetricsServlet(ports, () -> journal).doGet(http.request(), http.response());
        return http.body.toString();
    }

    public static String of(Ports ports, Fleet fleet) throws IOException {
        return of(ports, fleet, HEALTHY_JOURNAL);
    }

    static String of(Ports ports, Fleet fleet, JournalStatus journal) throws IOException {
        Http http = Http.get("/metrics", null).header("Accept", "*/*");
        MetricsServlet servlet = new MetricsServlet(ports, () -> journal);
        servlet.setFleet(fleet);
        servlet.doGet(http.request(), http.response());
        return http.body.toString();
    }

    /** Returns the health with its details, as a viewer gets it. */
    public static String health(Fleet fleet) throws IOException {
        HealthServlet servlet = new HealthServlet();
        servlet.setFleet(fleet);
        servlet.init();
        Http http = Http.get("/health", null).header("Authorization",
                "Basic " + Base64.getEncoder().encodeToString("viewer:right".getBytes(StandardCharsets.UTF_8)));
        servlet.doGet(http.request(), http.response());
        return http.body.toString();
    }

    /** Returns the status of the readiness probe, with these causes in {@code backstop.health.down}. */
    public static int readiness(String causes, Fleet fleet) throws IOException, ServletException {
        HealthServlet servlet = new HealthServlet();
        servlet.setFleet(fleet);
        System.setProperty(Readiness.PROPERTY, causes);
        try {
            servlet.init();
        } finally {
            System.clearProperty(Readiness.PROPERTY);
        }
        Http http = Http.get("/health/ready", null);
        servlet.doGet(http.request(), http.response());
        return http.status;
    }
}
