// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.LoginHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Goes through the routes of a configuration, each within its own time limit. Every connection is made here, so this
 * is also where refused logins are limited.
 */
final class Dialer<C, E extends Exception> {
    /** How long a survey waits for an address that is known to be silent. A later answer counts for the next one. */
    static final Duration GLANCE = Duration.ofSeconds(1);
    private static final Duration DEFAULT_LIMIT =
            Duration.ofSeconds(ConnectionProperties.ADDRESS_TIMEOUT.defaultValue());

    private final Client<C, E> client;
    private final String configuredName;
    private final RoutePlan plan;
    private final AddressBook book = AddressBook.SHARED;
    private final RefusedLogins logins;
    private final RefusedLogins.Login login;
    private final LoginHistory history;

    Dialer(Client<C, E> client, ConnectionConfig config, RoutePlan plan, RefusedLogins logins) {
        this.client = client;
        configuredName = config.get(ConnectionProperties.QUEUE_MANAGER);
        this.plan = plan;
        this.logins = logins;
        login = config.login(client.credentials());
        history = logins.of(login);
    }

    /** Connects to the queue manager with this QMID, or to any if it is empty. */
    C connect(String wanted) throws E {
        E failure = null;
        E elsewhere = null;
        boolean failedAtWanted = false;
        for (int tries = wanted.isEmpty() ? 1 : plan.tries(); tries > 0; tries--) {
            for (Route route : book.inOrder(plan.routes(), wanted, history)) {
                Client.Reached<C> reached;
                try {
                    reached = open(route);
                } catch (RuntimeException e) {
                    throw e;
                } catch (Exception e) {
                    failure = ConnectFailure.moreUseful(failure, client.exceptionType().cast(e));
                    if (isRefusedEverywhere(route, e)) {
                        throw failure;
                    }
                    failedAtWanted |= book.leadsTo(route, wanted);
                    continue;
                }
                if (wanted.isEmpty()) {
                    book.worked(plan.routes(), route);
                }
                if (wanted.isEmpty() || wanted.equals(reached.queueManagerId()) || isSharingGroup(reached)) {
                    logins.opened(reached.connection(), new RefusedLogins.Origin(login, route.address()));
                    return reached.connection();
                }
                client.discard(reached.connection());
                elsewhere = client.wrap(ConnectFailure.wrongQueueManager(wanted, reached.queueManagerId()));
            }
        }
        throw elsewhere == null || failedAtWanted ? failure : ConnectFailure.moreUseful(failure, elsewhere);
    }

    /** The instances of one queue manager give one answer. The members of a group, and bindings, have own rules. */
    private boolean isRefusedEverywhere(Route route, Exception failure) {
        return RefusedLogins.isRefusal(failure) && !RefusedLogins.NotSent.explains(failure)
                && !configuredName.startsWith("*") && !(route instanceof Route.Bindings);
    }

    /** A queue manager accepts no name but its own and that of its z/OS queue-sharing group. */
    private boolean isSharingGroup(Client.Reached<C> reached) {
        return !configuredName.isEmpty() && !configuredName.startsWith("*") && !reached.queueManager().isEmpty()
                && !reached.queueManager().equals(configuredName);
    }

    private Client.Reached<C> open(Route route) throws E {
        if (plan.limit().isEmpty()) {
            return history.admit(route.address(), LoginHistory.SLOWEST_REFUSAL).orElseThrow(() -> notSent(route))
                    .send(() -> client.open(route));
        }
        boolean wasSilent = book.isSilent(route);
        // a little longer than the limit, so that an attempt is given up before those who wait for it go on
        LoginHistory.Turn turn = history.admitIfAnswering(route.address(), limit().plus(GLANCE))
                .orElseThrow(() -> notSent(route));
        if (!wasSilent && book.isSilent(route)) { // this caller has waited for the limit already
            turn.close();
            throw unanswered(route);
        }
        return new Attempt<>(client, route, book, turn).await(limit());
    }

    private Duration limit() {
        return plan.limit().orElse(DEFAULT_LIMIT);
    }

    private E notSent(Route route) {
        return history.hasRefusals(route.address()) ? client.wrap(ConnectFailure.paused()) : unanswered(route);
    }

    private E unanswered(Route route) {
        return client.wrap(new ConnectFailure(CMQC.MQRC_HOST_NOT_AVAILABLE, route.address()
                + " gave no answer within " + limit().toSeconds() + " s (addressTimeout)"));
    }

    boolean hasAlternatives() {
        return plan.routes().size() * plan.tries() > 1;
    }

    /** Tries all routes side by side, as far as the login's history allows, and closes the connections. */
    List<AddressStatus> survey() {
        List<AddressStatus> found = new ArrayList<>();
        for (int tries = plan.tries(); tries > 0; tries--) {
            Map<Route, Optional<Attempt<C, E>>> attempts = new HashMap<>();
            for (Route route : book.inOrder(plan.routes(), "", history)) {
                attempts.computeIfAbsent(route, key -> history.admitIfAnswering(route.address(), surveyLimit(route))
                        .map(turn -> new Attempt<>(client, route, book, turn)));
            }
            plan.routes().stream().distinct().forEach(route -> found.add(status(route, attempts.get(route))));
        }
        // a table's order may be random
        return found.stream().distinct().sorted(Comparator.comparingInt(AddressStatus::entry)).toList();
    }

    private Duration surveyLimit(Route route) {
        return book.isSilent(route) ? GLANCE : limit();
    }

    private AddressStatus status(Route route, Optional<Attempt<C, E>> attempt) {
        int entry = route instanceof Route.Table table ? table.entry() : plan.routes().indexOf(route);
        try {
            Client.Reached<C> reached = attempt.orElseThrow(() -> notSent(route)).await(surveyLimit(route));
            client.discard(reached.connection());
            return new AddressStatus(route.address(), entry, reached.queueManager(), reached.queueManagerId(),
                    isSharingGroup(reached), Optional.empty());
        } catch (Exception e) {
            return new AddressStatus(route.address(), entry, "", "", false, Optional.of(e));
        }
    }
}
