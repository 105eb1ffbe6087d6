// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.failure;

import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.FailureGroup;
import io.github.backstop.console.failures.FailureGroups;
import io.github.backstop.console.failures.MessageQuery;
import io.github.backstop.console.pages.html.Link;
import io.github.backstop.console.pages.html.Visit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The parameters of a URL that select failed messages. They have the same names as in the REST API. */
public record Criteria(Link link) {

    private static final List<String> NAMES = List.of("port", "queue", "place", "group", "messageId", "correlationId",
            "from", "to", "property", "body", "text");

    static Criteria of(Visit visit) {
        Link link = Link.to("messages");
        for (String name : NAMES) {
            link = link.with(name, visit.get(name));
        }
        return new Criteria(link);
    }

    public boolean hasAny(String... names) {
        return Arrays.stream(names).anyMatch(link.parameters()::containsKey);
    }

    /** A text alone is looked for on the input and trash queues too. Any other condition is one of failed messages. */
    public boolean coversAllQueues() {
        return link.without("port").parameters().keySet().equals(Set.of("text"));
    }

    /** Returns the search of all queues for the text or id that these conditions have, if any. */
    public Optional<Link> widened() {
        return Stream.of("text", "body", "messageId", "correlationId").map(link::get).filter(text -> !text.isEmpty())
                .findFirst().map(text -> Link.to("messages").with("port", link.get("port")).with("text", text));
    }

    /** Returns the page that asks before acting on every match. Acting on everything takes a parameter of its own. */
    public Link confirmation() {
        return link.at("confirm").with("all", link.parameters().isEmpty() ? "true" : "");
    }

    MessageQuery query() {
        return new MessageQuery(link.get("port"), link.get("queue"), link.get("place"), link.get("group"),
                link.get("messageId"), link.get("correlationId"), link.time("from"), link.time("to"),
                link.get("property"), link.get("body"), link.get("text")).inFleet(true);
    }

    /** Returns the groups or the variants of its port. Without a port, a page covers all servers. */
    FailureGroups groups(FailedMessages messages, boolean split) {
        String port = link.get("port");
        if (port.isEmpty()) {
            return messages.groupsOfFleet(split);
        }
        return split ? messages.variants(port) : messages.groups(port);
    }

    Optional<FailureGroup> group(FailedMessages messages) {
        return hasAny("group") ? Stream.of(groups(messages, true), groups(messages, false))
                .flatMap(found -> found.groups().stream())
                .filter(group -> group.id().equals(link.get("group"))).findFirst() : Optional.empty();
    }
}
