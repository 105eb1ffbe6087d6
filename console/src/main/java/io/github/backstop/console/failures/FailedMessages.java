// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.port.failure.Variant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Counts, groups, lists and searches failed messages. Thread safe. */
public interface FailedMessages {
    int MAX_PAGE_SIZE = 1000;

    FailureOverview overview();

    /** Counts a port's dead letters, which may be known although its backout queue cannot be read. */
    long deadLetters(String port);

    /** Begins to read the queues of a port that only other servers have, so that a later overview counts them. */
    void include(String port);

    /**
     * Returns the warnings of {@link Freshness} that concern these ports.
     *
     * @param explained ports for which the caller itself says why their queues cannot be reached
     */
    List<String> warnings(Predicate<String> ports, Predicate<String> explained);

    /** Returns the groups of one port or, for an empty name, of all. The largest comes first. */
    FailureGroups groups(String port);

    /** Returns the same, with each group split into its {@link Variant}s. */
    FailureGroups variants(String port);

    /** Returns the groups, or with {@code split} the variants, of the ports of all servers. */
    FailureGroups groupsOfFleet(boolean split);

    /**
     * Returns one page, oldest first. A query for text, a property or the body reads the queues in the background:
     * repeat the call while {@link MessagePage#search()} is running.
     *
     * @param cursor empty for the first page, else a page's {@code next} or {@code previous}
     */
    MessagePage page(MessageQuery query, String cursor, int size, Requester requester);

    /**
     * Looks for a text on the input, backout, dead-letter and trash queues. Repeat the call while the search is
     * running. Once a call has returned the whole result, the next one without a cursor searches again.
     *
     * @param port empty for the ports of all servers
     */
    SearchResult search(Fleet fleet, String port, String text, String cursor, int size, Requester requester);

    /** Returns all messages that these ids could mean. Throws NoSuchElementException if there is none. */
    Stream<FailedMessage> find(List<String> ids);

    /** Stops a search. Its matches so far remain. */
    void cancelSearch(String searchId, Requester requester);

    /** Drops what is remembered of the journal, after entries were erased from it. */
    void forgetCauses();

    /** Call it before a dead letter is taken by its queue's name. Once it has gone, nothing leads to its old id. */
    void joinHistories();

    /** The same, but cheap enough for a timer, because it need not open the backout queues. */
    void joinDeadLetters();

    /** Looks for a message on a port's queues, by each id that it has had. It waits only a few seconds. */
    Location locate(String port, Set<String> ids);

    /** Reads what has changed on the queues, and waits for that. */
    void refresh();
}
