// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.released;

import static org.awaitility.Awaitility.await;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.MessageContents;
import io.github.backstop.console.failures.MessageQuery;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.console.signals.HealthServlet;
import io.github.backstop.console.signals.Scrapes;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.JerseyApi;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.watch.WebhookProbe;
import io.github.backstop.fleet.watch.WebhookReceiver;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.management.MBeanServer;
import org.glassfish.jersey.internal.inject.AbstractBinder;

/** The API, the metrics and the health of the console on the class path, with its real services. */
final class CurrentConsole implements ServedConsole {

    private static final MBeanServer MBEANS = ManagementFactory.getPlatformMBeanServer();
    /** No route: a step that waits until the list of failed messages shows what the steps before it did. */
    private static final String REFRESH = "/refresh";
    /** No route: a step that adds a port with a waiting message, and one that the adapter has refused. */
    private static final String MORE_PORTS = "/more-ports";
    /** No route: the fleet's part of the metrics. */
    private static final String FLEET_METRICS = "/fleet-metrics";

    private final Journal journal;
    private final FailureServices services;
    private final Fleet fleet;
    private final MorePorts morePorts = new MorePorts(MBEANS);
    private final WebhookReceiver chat = new WebhookReceiver();
    private final JerseyApi api;
    private String failedMessage;

    CurrentConsole(Path directory) {
        journal = Journal.inDirectory(directory, MBEANS);
        services = new FailureServices(MBEANS, journal, directory, Instant::now);
        fleet = new Fleet(MBEANS, journal.database());
        api = new JerseyApi(new Services());
        await().until(() -> journal.status().available());
    }

    @Override
    public String failedMessage() {
        if (failedMessage == null) {
            services.messages().refresh();
            List<FailedMessage> all = await().until(() -> services.messages()
                    .page(MessageQuery.ALL, "", FailedMessages.MAX_PAGE_SIZE, new Requester("alice", true)),
                    page -> !page.freshness().indexing() && page.messages().size() == 15).messages();
            failedMessage = all.stream().filter(message -> message.messageId().startsWith("ID:15")).findFirst()
                    .orElseThrow().id();
        }
        return failedMessage;
    }

    @Override
    public Exchange.Answer serve(Exchange.Request request) throws IOException, ServletException {
        journal.flush();
        if (request.target().equals(REFRESH)) {
            services.messages().refresh();
            await().until(() -> !services.messages()
                    .page(MessageQuery.ALL, "", 1, new Requester("alice", true)).freshness().indexing());
            return new Exchange.Answer(200, Map.of(), "");
        } else if (request.target().equals(MORE_PORTS)) {
            morePorts.add();
            fleet.known().refresh();
            return new Exchange.Answer(200, Map.of(), "");
        } else if (request.target().equals(FLEET_METRICS)) {
            return new Exchange.Answer(200, Map.of(), Scrapes.of(new Ports(MBEANS), fleet).lines()
                    .filter(line -> line.matches("(# TYPE )?backstop_(fleet|missing|port_refused).*"))
                    .collect(Collectors.joining("\n")));
        } else if (request.target().equals("/metrics")) {
            return new Exchange.Answer(200, Map.of(),
                    Scrapes.accepting(request.accept(), new Ports(MBEANS), journal.status()));
        }
        Http http = request.target().startsWith("/health") ? health(request) : api.send(toApi(request));
        Map<String, String> headers = new TreeMap<>();
        http.answered.forEach((name, value) -> {
            if (name.startsWith("X-Backstop-")) {
                headers.put(name, URLEncoder.encode(value, StandardCharsets.UTF_8));
            }
        });
        return new Exchange.Answer(http.status, headers, http.body.toString());
    }

    private static Http health(Exchange.Request request) throws IOException, ServletException {
        Http http = Http.get(request.target(), null).header("Authorization",
                "Basic " + Base64.getEncoder().encodeToString("viewer:right".getBytes(StandardCharsets.UTF_8)));
        HealthServlet servlet = new HealthServlet();
        servlet.init();
        servlet.service(http.request(), http.response());
        return http;
    }

    private static Http toApi(Exchange.Request request) {
        List<String> parts = List.of(request.target().substring("/api".length()).split("[?&]", -1));
        Http http = new Http(request.method(), "/api", parts.get(0)).as(Http.OPERATOR)
                .header("Accept", request.accept()).content(request.body());
        for (String parameter : parts.subList(1, parts.size())) {
            String[] pair = parameter.split("=", 2);
            String[] earlier = http.request().getParameterMap().getOrDefault(pair[0], new String[0]);
            String[] values = Arrays.copyOf(earlier, earlier.length + 1);
            values[earlier.length] = URLDecoder.decode(pair[1], StandardCharsets.UTF_8);
            http.parameter(pair[0], values);
        }
        return request.type().isEmpty() ? http : http.header("Content-Type", request.type());
    }

    @Override
    public void close() {
        morePorts.remove();
        chat.close();
        services.close();
        fleet.close();
        journal.close();
    }

    private final class Services extends AbstractBinder {
        @Override
        protected void configure() {
            bindFactory(() -> new Ports(MBEANS)).to(Ports.class);
            bindFactory(() -> MBEANS).to(MBeanServer.class);
            bindFactory(() -> new DeadLetters(MBEANS)).to(DeadLetters.class);
            bindFactory(() -> fleet).to(Fleet.class);
            bindFactory(() -> new WebhookProbe(chat.settings(0), "one")).to(WebhookProbe.class);
            bindFactory(() -> journal).to(Journal.class);
            bindFactory(() -> services.messages()).to(FailedMessages.class);
            bindFactory(() -> services.contents()).to(MessageContents.class);
            bindFactory(() -> services.jobs()).to(BulkJobs.class);
        }
    }
}
