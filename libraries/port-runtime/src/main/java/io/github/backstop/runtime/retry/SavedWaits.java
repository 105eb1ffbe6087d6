// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.port.failure.Fingerprint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the time that an ordered port has waited at a message, or frequent restarts would hold up its queue for ever.
 * There can be several, because the next message has a clock too once the first is overdue. Thread safe.
 *
 * <p>A file has five lines: the format's version 1, the counted milliseconds, the message's backout count, its id and
 * its fingerprint.
 */
public final class SavedWaits {

    private static final String SUFFIX = ".wait";
    /** Nobody reports that a message has expired, or that another server has taken it, so its file stays. */
    private static final int MOST = 200;

    private record Wait(Duration failedFor, int backoutCount) { }

    private final NoteFiles files;
    /** Guarded by this, which is never held while a file is written. The least recently saved comes first. */
    private final Map<MessageKey, Wait> waits = new LinkedHashMap<>();

    public SavedWaits(Optional<Path> directory, CrashNotes.Trouble trouble) {
        files = new NoteFiles(directory, SUFFIX, trouble);
        files.load(this::read);
    }

    private synchronized boolean read(List<String> lines) {
        if (lines.size() < 5 || !lines.get(1).matches("\\d{1,15}") || !lines.get(2).matches("\\d{1,9}")) {
            return false;
        }
        waits.put(new MessageKey(lines.get(3), new Fingerprint(lines.get(4))),
                new Wait(Duration.ofMillis(Long.parseLong(lines.get(1))), Integer.parseInt(lines.get(2))));
        return true;
    }

    public boolean outlastRestart() {
        return files.directory().isPresent();
    }

    /**
     * Returns the time saved for a message that has just failed. A lower count means that it was sent again.
     *
     * @param countsOnlyRise whether the same count does too, because this failure would have raised it
     */
    synchronized Optional<Duration> of(Suspect failed, boolean countsOnlyRise) {
        boolean hasRisen = countsOnlyRise && failed.providerCount() < Sightings.HIGHEST_COUNT;
        int countBefore = failed.providerCount() - (hasRisen ? 1 : 0);
        return Optional.ofNullable(waits.get(failed.message()))
                .filter(wait -> countBefore >= wait.backoutCount()).map(Wait::failedFor);
    }

    /** Returns whether the port has waited at a message with this id, perhaps before a restart. */
    public synchronized boolean hasId(String id) {
        return waits.keySet().stream().anyMatch(message -> message.id().equals(id));
    }

    /** Writes a file, so call it without the port's lock. */
    public void save(Retry retry) {
        MessageKey message = retry.message();
        if (retry.failedFor().isZero()) {
            forget(message); // any file is from before a resend
            return;
        }
        Wait wait = new Wait(retry.failedFor(), Math.min(retry.last().providerCount(), Sightings.HIGHEST_COUNT));
        remember(message, wait).ifPresent(this::forget);
        files.write(message, String.valueOf(wait.failedFor().toMillis()), String.valueOf(wait.backoutCount()));
    }

    /** Returns the message that must make room. */
    private synchronized Optional<MessageKey> remember(MessageKey message, Wait wait) {
        waits.remove(message);
        waits.put(message, wait);
        return waits.size() > MOST ? waits.keySet().stream().findFirst() : Optional.empty();
    }

    /** The message has left its queue. */
    public void forget(MessageKey message) {
        if (remove(message)) {
            files.delete(message);
        }
    }

    private synchronized boolean remove(MessageKey message) {
        return waits.remove(message) != null;
    }
}
