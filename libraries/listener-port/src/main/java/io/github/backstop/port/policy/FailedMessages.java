// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.policy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Why messages failed, by their ids: of the last {@value #MOST_MESSAGES}; the message that failed least recently is
 * forgotten first. Thread safe.
 */
public final class FailedMessages {
    static final int MOST_MESSAGES = 1000;

    // guarded by this
    private final Map<String, FailedMessage> byId = new LinkedHashMap<>();

    /** Once more, or for the first time. */
    public synchronized void failed(FailedDelivery failure) {
        FailedMessage before = byId.remove(failure.key());
        byId.put(failure.key(), (before == null ? new FailedMessage(failure, List.of()) : before).and(failure));
        if (byId.size() > MOST_MESSAGES) {
            byId.remove(byId.keySet().iterator().next());
        }
    }

    /** By {@link FailedDelivery#key}. Empty if it has not failed here, or was forgotten. */
    public synchronized Optional<FailedMessage> of(String messageId) {
        return Optional.ofNullable(byId.get(messageId));
    }

    /** Returns the message that failed last among those with the id and a matching fingerprint. */
    public synchronized Optional<FailedMessage> of(String messageId, Fingerprint fingerprint) {
        return of(fingerprint.key(messageId)).or(() -> byId.values().stream()
                .filter(message -> message.last().messageId().equals(messageId)
                        && message.last().fingerprint().matches(fingerprint))
                .reduce((earlier, later) -> later));
    }

    /** Keeps the counts and times of all messages with this id, and returns whether any had a text. */
    public synchronized boolean eraseTexts(String messageId) {
        List<FailedMessage> found = byId.values().stream()
                .filter(message -> message.last().messageId().equals(messageId))
                .filter(message -> !message.last().equals(message.last().withoutTexts())).toList();
        found.forEach(one -> byId.put(one.last().key(), new FailedMessage(one.last().withoutTexts(), one.times())));
        return !found.isEmpty();
    }

    public synchronized void forget(String messageId) {
        byId.remove(messageId);
    }
}
