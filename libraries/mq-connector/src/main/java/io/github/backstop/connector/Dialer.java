// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Goes through the routes of a configuration, each within its own time limit. */
final class Dialer<C, E extends Exception> {
    /** How long a survey waits for an address that is known to be silent. A later answer counts for the next one. */
    static final Duration GLANCE = Duration.ofSeconds(1);

    private final Client<C, E> client;
    private final String configuredName;
    private final RoutePlan plan;
    private final AddressBook book = AddressBook.SHARED;

    Dialer(Client<C, E> client, ConnectionConfig config, RoutePlan plan) {
        this.client = client;
        configuredName = config.get(ConnectionProperties.QUEUE_MANAGER);
        this.plan = plan;
    }

    /** Connects to the queue manager with this QMID, or to any if it is empty. */
    C connect(String wanted) throws E {
        E failure = null;
        E elsewhere = null;
        boolean failedAtWanted = false;
        for (int tries = wanted.isEmpty() ? 1 : plan.tries(); tries > 0; tries--) {
            for (Route route : book.inOrder(plan.routes(), wanted)) {
                Client.Reached<C> reached;
                try {
                    reached = open(route);
                } catch (RuntimeException e) {
                    throw e;
                } catch (Exception e) {
                    failure = ConnectFailure.moreUseful(failure, client.exceptionType().cast(e));
                    failedAtWanted |= book.leadsTo(route, wanted);
                    continue;
                }
                if (wanted.isEmpty()) {
                    book.worked(plan.routes(), route);
                }
                if (wanted.isEmpty() || wanted.equals(reached.queueManagerId()) || isSharingGroup(reached)) {
                    return reached.connection();
                }
                client.discard(reached.connection());
                elsewhere = client.wrap(ConnectFailure.wrongQueueManager(wanted, reached.queueManagerId()));
            }
        }
        throw elsewhere == null || failedAtWanted ? failure : ConnectFailure.moreUseful(failure, elsewhere);
    }

    /** A queue manager accepts no name but its own and that of its z/OS queue-sharing group. */
    private boolean isSharingGroup(Client.Reached<C> reached) {
        return !configuredName.isEmpty() && !configuredName.startsWith("*") && !reached.queueManager().isEmpty()
                && !reached.queueManager().equals(configuredName);
    }

    private Client.Reached<C> open(Route route) throws E {
        return plan.limit().isEmpty() ? client.open(route)
                : new Attempt<>(client, route, book).await(plan.limit().get());
    }

    boolean hasAlternatives() {
        return plan.routes().size() * plan.tries() > 1;
    }

    /** Tries all routes at once, and closes the connections. */
    List<AddressStatus> survey() {
        List<AddressStatus> found = new ArrayList<>();
        for (int tries = plan.tries(); tries > 0; tries--) {
            List<Attempt<C, E>> attempts = plan.routes().stream().map(route -> new Attempt<>(client, route, book))
                    .toList();
            for (int i = 0; i < attempts.size(); i++) {
                found.add(status(plan.routes().get(i), attempts.get(i)));
            }
        }
        // a table's order may be random
        return found.stream().distinct().sorted(Comparator.comparingInt(AddressStatus::entry)).toList();
    }

    private AddressStatus status(Route route, Attempt<C, E> attempt) {
        int entry = route instanceof Route.Table table ? table.entry() : plan.routes().indexOf(route);
        try {
            Client.Reached<C> reached = attempt.await(book.isSilent(route) ? GLANCE : plan.limit()
                    .orElse(Duration.ofSeconds(ConnectionProperties.ADDRESS_TIMEOUT.defaultValue())));
            client.discard(reached.connection());
            return new AddressStatus(route.address(), entry, reached.queueManager(), reached.queueManagerId(),
                    isSharingGroup(reached), Optional.empty());
        } catch (Exception e) {
            return new AddressStatus(route.address(), entry, "", "", false, Optional.of(e));
        }
    }
}
