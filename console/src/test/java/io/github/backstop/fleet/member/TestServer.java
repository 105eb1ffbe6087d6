// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.awaitility.Awaitility.await;

import io.github.backstop.console.api.http.ProgressHeaders;
import io.github.backstop.console.check.Check;
import io.github.backstop.console.check.CheckServlet;
import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.MessageContents;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.console.pages.html.ConsoleVersion;
import io.github.backstop.console.pages.html.Link;
import io.github.backstop.console.pages.html.Templates;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.pages.port.Overview;
import io.github.backstop.console.pages.port.PortRows;
import io.github.backstop.console.privacy.LimitedView;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.JerseyApi;
import io.github.backstop.console.text.Audience;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.ports.PortActivity;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.fleet.watch.Watch;
import io.github.backstop.fleet.watch.WatchSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.glassfish.jersey.internal.inject.AbstractBinder;

/** One server's console, with its API and pages. A port that it deploys obeys start and stop, and delivers nothing. */
public final class TestServer implements AutoCloseable {
    public final Journal journal;
    public final Fleet fleet;
    public final FailureServices failures;
    final MBeanServer jmx;
    private final PortRows rows;
    private final JerseyApi api;

    public TestServer(MBeanServer jmx, Journal journal, Path directory) {
        this.jmx = jmx;
        this.journal = journal;
        fleet = new Fleet(jmx, journal.database(), ConsoleVersion.text());
        MBeanServer mbeans = fleet.mbeans();
        failures = new FailureServices(new PortDirectory(mbeans, fleet), journal, directory, Instant::now);
        Ports ports = new Ports(mbeans);
        rows = new PortRows(ports, new PortActivity(), failures.messages(), fleet);
        fleet.reportQueuesWith(rows::queueReports);
        api = new JerseyApi(new AbstractBinder() {
            @Override
            protected void configure() {
                bindFactory(() -> ports).to(Ports.class);
                bindFactory(() -> fleet).to(Fleet.class);
                bindFactory(() -> mbeans).to(MBeanServer.class);
                bindFactory(() -> journal).to(Journal.class);
                bindFactory(() -> new DeadLetters(mbeans)).to(DeadLetters.class);
                bindFactory(() -> failures.messages()).to(FailedMessages.class);
                bindFactory(() -> failures.contents()).to(MessageContents.class);
                bindFactory(() -> failures.jobs()).to(BulkJobs.class);
            }
        });
    }

    /** Returns the periodic checks, which the test runs by itself. */
    public Watch watch(WatchSettings settings) {
        return new Watch(jmx, fleet, journal.database(), new PortActivity(), settings);
    }

    /** Starts a server that has no port yet. */
    public static TestServer start(String name, SharedPostgres postgres, Path directory) {
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        return new TestServer(jmx, postgres.journal(name, jmx, directory), directory);
    }

    /** Starts a server on a copy of the H2 file that is among a release's files. */
    static TestServer onReleasedH2(Path release, Path directory) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(release.resolve("h2.mv.db.gz")))) {
            Files.copy(in, directory.resolve("journal.mv.db"));
        }
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        Journal journal = Journal.inDirectory(directory, jmx);
        await().until(journal::flush);
        return new TestServer(jmx, journal, directory);
    }

    public FakePort deploy(String port, long committed) throws Exception {
        return new FakePort(port, "STARTED").with("Committed", committed).with("Destination", "Q." + port).obeying()
                .in(jmx);
    }

    String state(String port) {
        return new Ports(jmx).view(port).state();
    }

    /** Sends a request line, such as {@code GET /fleet/ports}, and returns the status and the text. */
    public String send(String line) {
        return send(line, Http.OPERATOR);
    }

    public String send(String line, Caller caller) {
        Http http = exchange(line, caller);
        return http.status + " " + http.body;
    }

    public Http send(Http request) {
        return api.send(request.as(Http.OPERATOR));
    }

    /** The same, but returns what the command prints on standard error; null if nothing. */
    public String notice(String line) {
        return exchange(line, Http.OPERATOR).answered.get(ProgressHeaders.NOTICE);
    }

    /** Returns the answer in the form that the command asks for. */
    public String text(String target) {
        return text(target, Http.OPERATOR);
    }

    public String text(String target, Caller caller) {
        return api.send(Http.get("/api", target).header("Accept", "text/plain").as(caller)).body.toString();
    }

    public String commandText(String target) {
        return api.send(Http.get("/api", target).header("Accept", "text/plain").header(Audience.HEADER, "command")
                .as(Http.OPERATOR)).body.toString();
    }

    private Http exchange(String line, Caller caller) {
        return api.send(new Http(line.split(" ", 2)[0], "/api", line.split(" ", 2)[1]).as(caller));
    }

    public Overview overview(Caller caller) {
        return rows.overview(new Visit(Link.to("./"), caller, new Requester("alice", true), ""), journal.status());
    }

    public String overview() throws IOException {
        return html(new View("overview/page", rows.overview(visit(Link.to("./")), journal.status())));
    }

    public String page(String port) throws IOException {
        return html(new View("port/page", rows.page(visit(Link.port(port)))));
    }

    public String checkPage() throws IOException {
        return html(new View("check",
                new CheckServlet.Page(visit(Link.to("check")), Check.run(fleet, fleet.isShared(), Set.of()))));
    }

    public String tab(String port, String tab) throws IOException {
        return html(new View("port/page", rows.page(visit(Link.port(port).with("tab", tab)))));
    }

    public String page(String port, Caller caller) throws IOException {
        Http http = Http.get("/port", null).parameter("name", port).as(caller);
        Visit visit = Visit.of(http.request());
        return html(new View("port/page", (Record) LimitedView.of(rows.page(visit), visit.operator())));
    }

    private static Visit visit(Link link) {
        return new Visit(link, Http.OPERATOR, new Requester("alice", true), "");
    }

    private static String html(View view) throws IOException {
        Http http = Http.get("", null);
        Templates.send(http.response(), view);
        return http.body.toString();
    }

    @Override
    public void close() {
        failures.close();
        fleet.close();
        journal.close();
    }
}
