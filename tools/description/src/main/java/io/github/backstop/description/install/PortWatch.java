// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.install.PortConsole.Health;
import io.github.backstop.description.install.PortConsole.PortState;
import io.github.backstop.description.server.RefusedException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Waits for ports by name. A server's health is UP also while a port is missing or refused.
 *
 * @param ranBefore the ports that were deployed before the installation
 */
record PortWatch(PortConsole console, InstallOptions options, Set<String> ranBefore, Consumer<String> progress) {
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final PortState ABSENT = new PortState(Health.MISSING, "not on the server");

    /**
     * Returns the ports that are not good when the time is over, when none can get better, or when one refuses.
     *
     * @param refusedBefore ports whose refusal may be an old one, and so does not end the wait
     */
    Map<String, PortState> await(Set<String> names, Set<String> refusedBefore) throws InterruptedException {
        long start = System.nanoTime();
        Map<String, String> shown = new HashMap<>();
        while (true) {
            Map<String, PortState> states = look(names);
            states.forEach((name, state) -> {
                if (!state.text().equals(shown.put(name, state.text()))) {
                    progress.accept("    " + name + ": " + state.text());
                }
            });
            states.values().removeIf(state -> state.health() == Health.GOOD);
            boolean settled = states.values().stream().allMatch(state -> state.health() == Health.STOPPED);
            if (settled || !newlyRefused(states, refusedBefore).isEmpty() || isOver(start, states)) {
                return states;
            }
            Thread.sleep(PAUSE.toMillis());
        }
    }

    private boolean isOver(long start, Map<String, PortState> states) {
        long waited = System.nanoTime() - start;
        return waited >= options.waitFor().toNanos()
                && (gone(states).isEmpty() || waited >= options.waitForMissing().toNanos());
    }

    /** Returns the ports that ran before, and are missing. */
    Map<String, PortState> gone(Map<String, PortState> states) {
        Map<String, PortState> gone = new TreeMap<>(states);
        gone.entrySet().removeIf(port -> port.getValue().health() != Health.MISSING
                || !ranBefore.contains(port.getKey()));
        return gone;
    }

    static Set<String> newlyRefused(Map<String, PortState> states, Set<String> refusedBefore) {
        Set<String> refused = new TreeSet<>(states.keySet());
        refused.removeIf(name -> states.get(name).health() != Health.REFUSED || refusedBefore.contains(name));
        return refused;
    }

    static String list(Map<String, PortState> states) {
        return states.entrySet().stream().map(port -> "\n    " + port.getKey() + ": " + port.getValue().text())
                .collect(Collectors.joining());
    }

    private Map<String, PortState> look(Set<String> names) throws InterruptedException {
        Map<String, PortState> states = new TreeMap<>();
        try {
            Map<String, PortState> all = console.ports();
            names.forEach(name -> states.put(name, all.getOrDefault(name, ABSENT)));
        } catch (IOException | RefusedException unseen) {
            PortState unknown = new PortState(Health.UNSETTLED, "not seen. " + unseen.getMessage());
            names.forEach(name -> states.put(name, unknown));
        }
        return states;
    }
}
