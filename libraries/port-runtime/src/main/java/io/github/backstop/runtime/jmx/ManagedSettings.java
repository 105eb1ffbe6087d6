// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.jmx;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.explain.SituationProperties;
import io.github.backstop.port.management.OpenForecast;
import io.github.backstop.port.management.SavedSettings;
import io.github.backstop.port.state.PortState;
import io.github.backstop.runtime.ListenerPort;
import io.github.backstop.runtime.PortValues;
import io.github.backstop.runtime.SettingsChange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The part of the MXBean that says what the settings lead to, and applies saved ones. */
abstract class ManagedSettings extends ManagedRetries {

    /** Overviews poll the saved settings, and must not make a connection each time. */
    private static final Duration MAX_AGE = Duration.ofMinutes(1);

    private final ListenerPort port;
    private final RecentSurroundings surroundings;

    ManagedSettings(ListenerPort port) {
        super(port);
        this.port = port;
        surroundings = new RecentSurroundings(port);
    }

    @Override
    public OpenForecast forecast(long maxAgeMillis) {
        return forecast(PortValues.next(port), Duration.ofMillis(maxAgeMillis));
    }

    private OpenForecast forecast(Optional<PortValues> known, Duration maxAge) {
        PortValues values = known.orElseGet(() -> new PortValues(port));
        return new PortForecast(values, surroundings.get(values.settings(), maxAge)).get(known.isPresent());
    }

    @Override
    public long getReachedThreshold() {
        return port.counts().reachedThreshold();
    }

    @Override
    public SavedSettings savedSettings() {
        SettingsChange change = new SettingsChange(port);
        SavedSettings saved = change.saved();
        if (saved.changes().isEmpty() && saved.problem().isEmpty()) {
            return saved;
        }
        // The queue is often altered together with the port.
        return PortValues.next(port).map(values -> values.facts(surroundings.get(values.settings(), MAX_AGE)))
                .map(change::saved).orElse(saved);
    }

    @Override
    public String applySettings(String operator) {
        port.messages().asked("apply", operator);
        Optional<PortValues> saved = PortValues.saved(port);
        SettingsChange.Result result = apply(saved.orElseGet(() -> new PortValues(port)));
        port.messages().audit(operator, result.text().replaceFirst("\\.$", ""), List.of());
        String sentence = result.done() ? " On failure: " + forecast(saved, MAX_AGE).outcome() : "";
        String answer = (result.text() + sentence + " " + new SettingsChange(port).saved().dropped()).strip();
        if (!result.done()) {
            throw new IllegalStateException(answer);
        }
        return answer;
    }

    private SettingsChange.Result apply(PortValues saved) {
        if (saved.subscription() == SituationProperties.Subscription.NON_DURABLE && port.state().stoppedBy() == null) {
            return new SettingsChange.Result(false, "Nothing was changed, because a non-durable subscription loses its "
                    + "messages when its consumer closes. Stop and start the port if you accept that.");
        }
        PortSettings settings = port.snapshot().settings();
        // One close and one start, and as much again to go back.
        Duration limit = settings.drainTimeout().plus(settings.connectTimeout()).multipliedBy(2);
        Map<String, String> now = surroundings.get(saved.settings(), Duration.ZERO);
        try {
            return new SettingsChange(port).apply(mayBeAltered(saved, now), saved.found(now))
                    .get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            return new SettingsChange.Result(false, "The port is still reopening its consumer. "
                    + "It is not yet known which values it will run with.");
        }
    }

    /** IBM's client also reads a BOTHRESH that the port has not, such as that of a subscription's queue. */
    private boolean mayBeAltered(PortValues saved, Map<String, String> now) {
        boolean unread = port.outages().mode().queue().isEmpty() && port.state().kind() == PortState.Kind.STARTED
                && "false".equals(now.get(SituationProperties.WRAPPED.name()));
        return unread || !new PortForecast(saved, now).get(true).queueChange().isEmpty();
    }
}
