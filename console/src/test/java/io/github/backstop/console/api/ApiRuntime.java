// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.awaitility.Awaitility.await;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.MessageContents;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.JerseyApi;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.watch.WebhookProbe;
import io.github.backstop.fleet.watch.WebhookReceiver;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.glassfish.jersey.internal.inject.AbstractBinder;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The API on Jersey, without a socket, and with a real journal. Each test gets its own MBeans and failed messages. */
final class ApiRuntime implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback {

    final MBeanServer journalServer = MBeanServerFactory.newMBeanServer();
    MBeanServer server;
    FakeFailures failures;
    Journal journal;
    final WebhookReceiver chat = new WebhookReceiver();
    private JerseyApi jersey;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        journal = Journal.inDirectory(Files.createTempDirectory(Path.of("target"), "journal"), journalServer);
        jersey = new JerseyApi(new Services());
        await().until(() -> journal.status().available());
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        server = MBeanServerFactory.newMBeanServer();
        failures = new FakeFailures();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        journal.close();
        chat.close();
    }

    /** Sends a request line, such as {@code GET /jobs?most=1}, as an operator. */
    Http send(String line) {
        return send(request(line));
    }

    static Http request(String line) {
        return new Http(line.split(" ", 2)[0], "/api", line.split(" ", 2)[1]).as(Http.OPERATOR);
    }

    Http send(Http http) {
        return jersey.send(http);
    }

    static JsonObject json(Http http) {
        return Json.createReader(new StringReader(http.body.toString())).readObject();
    }

    private final class Services extends AbstractBinder {
        @Override
        protected void configure() {
            bindFactory(() -> new Ports(server)).to(Ports.class);
            bindFactory(() -> server).to(MBeanServer.class);
            bindFactory(() -> new DeadLetters(server)).to(DeadLetters.class);
            bindFactory(() -> new Fleet(server, journal.database())).to(Fleet.class);
            bindFactory(() -> journal).to(Journal.class);
            bindFactory(() -> new WebhookProbe(chat.settings(0), "one")).to(WebhookProbe.class);
            bindFactory(() -> failures.as(FailedMessages.class)).to(FailedMessages.class);
            bindFactory(() -> failures.as(MessageContents.class)).to(MessageContents.class);
            bindFactory(() -> failures.as(BulkJobs.class)).to(BulkJobs.class);
        }
    }
}
