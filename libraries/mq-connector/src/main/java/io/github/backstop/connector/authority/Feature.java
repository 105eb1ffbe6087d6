// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.authority;

import static io.github.backstop.connector.authority.Authority.ALTUSR;
import static io.github.backstop.connector.authority.Authority.BROWSE;
import static io.github.backstop.connector.authority.Authority.CONNECT;
import static io.github.backstop.connector.authority.Authority.GET;
import static io.github.backstop.connector.authority.Authority.INQ;
import static io.github.backstop.connector.authority.Authority.PASSALL;
import static io.github.backstop.connector.authority.Authority.PUB;
import static io.github.backstop.connector.authority.Authority.PUT;
import static io.github.backstop.connector.authority.Authority.RESUME;
import static io.github.backstop.connector.authority.Authority.SETALL;
import static io.github.backstop.connector.authority.Authority.SUB;

import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The one table of authorities by feature. Doctor, the check at start, refusals and the manual all read it. */
public enum Feature {
    DELIVERY("Delivery from a queue",
            need(Resource.QUEUE_MANAGER, CONNECT, INQ),
            need(Resource.INPUT, GET, BROWSE, INQ),
            need(Resource.ALIAS_TARGET, INQ)),
    POISON("Moving poison messages",
            need(Resource.BACKOUT, PUT, PASSALL),
            need(Resource.DEAD_LETTER, PUT, PASSALL)),
    MONITORING("Depths, ages, listing, search and export",
            need(Resource.INPUT, BROWSE, INQ),
            need(Resource.BACKOUT, BROWSE, INQ),
            need(Resource.DEAD_LETTER, BROWSE, INQ)),
    ACTIONS("Move, skip, resend, redrive, delete and dead-letter rules",
            need(Resource.INPUT, GET, BROWSE, PUT, PASSALL, INQ),
            need(Resource.BACKOUT, GET, BROWSE, PUT, PASSALL, INQ),
            need(Resource.DEAD_LETTER, GET, BROWSE, PUT, PASSALL, INQ),
            need(Resource.TRASH, GET, BROWSE, PUT, PASSALL, INQ)),
    OUTAGE_DETECTION("Putting a message back after an outage (outageDetection)",
            need(Resource.INPUT, GET, BROWSE, PUT, PASSALL, INQ),
            need(Resource.BACKOUT, GET, BROWSE)),
    COPY("Copy and import",
            need(Resource.QUEUE_MANAGER, SETALL),
            need(Resource.INPUT, BROWSE, PUT, SETALL, INQ),
            need(Resource.BACKOUT, BROWSE, PUT, SETALL, INQ),
            need(Resource.DEAD_LETTER, BROWSE, PUT, SETALL, INQ)),
    ALTERNATE_USER("Dead-letter rules with PUTAUT(CTX)",
            need(Resource.QUEUE_MANAGER, ALTUSR)),
    SENDING("Sending through a connection factory",
            need(Resource.DESTINATION, PUT),
            need(Resource.DESTINATION_TOPIC, PUB)),
    FORWARDING("Exception reports, and moves or redrives to other queues",
            need(Resource.DESTINATION, PUT, PASSALL)),
    SUBSCRIPTION("Delivery from a topic",
            need(Resource.TOPIC, SUB),
            need(Resource.SUBSCRIPTION_QUEUE, GET, BROWSE, INQ)),
    DURABLE_SUBSCRIPTION("Durable and shared subscriptions",
            need(Resource.TOPIC, SUB, RESUME)),
    CLUSTER_STOP("Stopping a port on every server (stopScope=CLUSTER)",
            need(Resource.STOP_TOPIC, PUB, SUB)),
    SUBSCRIPTION_ACTIONS("Resend and skip on a durable subscription",
            need(Resource.TOPIC, SUB),
            need(Resource.DURABLE_QUEUE, GET, BROWSE, PUT, PASSALL, INQ));

    /** What to say of a 2035 while connecting, which no authority on a queue will mend. */
    public static final String LOGIN_REFUSED = "the login was refused: check the password, the channel rules and "
            + "CONNECT authority";

    private final String description;
    @SuppressWarnings("ImmutableEnumChecker") // List.of and Set.of
    private final List<Need> needs;

    /** The authorities that a feature needs on one object. */
    public record Need(Resource resource, Set<Authority> authorities) { }

    Feature(String description, Need... needs) {
        this.description = description;
        this.needs = List.of(needs);
    }

    private static Need need(Resource resource, Authority... authorities) {
        return new Need(resource, Set.of(authorities));
    }

    /** Returns all that the features need on one object. */
    public static Set<Authority> needed(Collection<Feature> features, Resource resource) {
        return features.stream().flatMap(feature -> feature.on(resource).stream())
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Authority.class)));
    }

    public Set<Authority> on(Resource resource) {
        return needs.stream().filter(need -> need.resource() == resource).map(Need::authorities).findFirst()
                .orElse(Set.of());
    }

    /** Returns its needs on one object, in words: {@code BROWSE,INQ on backout queue BOQ}. The name may be empty. */
    public String describe(Resource resource, String name) {
        return Authority.list(on(resource)) + " on "
                + (name.isEmpty() ? "the " + resource.label() : resource.label() + " " + name);
    }

    public List<Need> needs() {
        return needs;
    }

    public String description() {
        return description;
    }

    /** Returns its name on the command line: {@code cluster-stop}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
