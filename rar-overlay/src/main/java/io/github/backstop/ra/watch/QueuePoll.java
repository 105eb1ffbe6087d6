// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** One pass over the queues of several ports, in which they share connections and answers. Not thread safe. */
public final class QueuePoll implements AutoCloseable {

    /** Identifies a request to the provider, and types its answer. */
    public record Request<T>(Class<T> type, String subject) { }

    private final Map<Request<?>, Object> answers = new HashMap<>();
    private final Map<Request<?>, RuntimeException> failures;
    private final Map<Request<?>, RuntimeException> denials;
    private final List<Runnable> cleanups = new ArrayList<>();

    QueuePoll(Map<Request<?>, RuntimeException> denials) {
        this.denials = denials;
        failures = new HashMap<>(denials);
    }

    /** Makes the call unless this poll has made it already; a failure is shared like an answer. */
    public <T> T once(Request<T> request, Supplier<T> call) {
        if (!answers.containsKey(request) && !failures.containsKey(request)) {
            try {
                answers.put(request, call.get());
            } catch (RuntimeException e) {
                failures.put(request, e);
            }
        }
        if (failures.containsKey(request)) {
            throw failures.get(request);
        }
        return request.type().cast(answers.get(request));
    }

    /**
     * Fails the request until the next scheduled poll. Otherwise an open console would repeat a refused request every
     * few seconds, fill the queue manager's error log and perhaps lock the account.
     */
    public void denied(Request<?> request, RuntimeException denial) {
        denials.put(request, denial);
    }

    public void onClose(Runnable cleanup) {
        cleanups.add(cleanup);
    }

    @Override
    public void close() {
        cleanups.forEach(Runnable::run);
    }
}
