// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.failure;

import static org.awaitility.Awaitility.await;

import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.MessageContents;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.member.TestServer;
import java.io.IOException;

/** Does the container's injection. */
public record MessagePages(MessageContents contents, BulkJobs jobs, Journal journal) {

    public String html(String id, Caller caller) throws IOException {
        return html("/message", id, caller);
    }

    public String html(String page, String id, Caller caller) throws IOException {
        MessageServlet servlet = new MessageServlet();
        servlet.contents = contents;
        servlet.jobs = jobs;
        servlet.journal = journal;
        Http http = Http.get(page, null).parameter("id", id).as(caller);
        servlet.doGet(http.request(), http.response());
        return http.body.toString();
    }

    /** Returns the list of all failed messages. */
    public String list(FailedMessages messages, Caller caller) throws IOException {
        FailuresServlet servlet = new FailuresServlet();
        servlet.messages = messages;
        servlet.journal = journal;
        Http http = Http.get("/messages", null).as(caller);
        servlet.doGet(http.request(), http.response());
        return http.body.toString();
    }

    /** Returns the groups, or the result of a search. */
    public static String of(TestServer server, Http http) throws IOException {
        FailuresServlet servlet = new FailuresServlet();
        servlet.messages = server.failures.messages();
        servlet.journal = server.journal;
        servlet.fleet = server.fleet;
        servlet.contents = server.failures.contents();
        servlet.doGet(http.request(), http.response());
        return http.body.toString();
    }

    /** Reloads the page, as its script does, until the search has ended. */
    public static String search(TestServer server, String text, Caller caller) {
        return await().pollInSameThread().until(
                () -> of(server, Http.get("/messages", null).parameter("text", text).as(caller)),
                page -> !page.contains("data-part"));
    }
}
