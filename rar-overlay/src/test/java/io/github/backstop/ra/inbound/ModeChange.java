// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.ra.inbound.AdministeredPort.Source;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** One change of a running port. If both modes are the same, only BOTHRESH is altered. */
record ModeChange(Mode from, Mode to, State state, Way way, Source source) {

    /** The four modes, and for those that count, who moves. */
    enum Mode {
        COUNTED_BY_CLIENT, COUNTED_BY_PORT, OUTAGES_BY_CLIENT, OUTAGES_BY_PORT, FLOW, ORDERED;

        boolean isTimed() {
            return this == FLOW || this == ORDERED;
        }

        boolean pauses() {
            return this != COUNTED_BY_CLIENT && this != COUNTED_BY_PORT;
        }

        boolean needsBothresh() {
            return this == COUNTED_BY_CLIENT || this == OUTAGES_BY_CLIENT;
        }
    }

    /** A slow delivery outlasts the drain of an Apply, and a failing one fails during it. */
    enum State { IDLE, RETRYING, PAUSED, STOPPED, SLOW, FAILING, STANDBY }

    enum Way { APPLY, RECONNECTION, RESTART }

    static List<ModeChange> all() {
        return Stream.of(Mode.values()).flatMap(from -> Stream.of(Mode.values())
                .flatMap(to -> Stream.of(State.values()).flatMap(state -> Stream.of(Way.values())
                        .flatMap(way -> Stream.of(Source.values())
                                .map(source -> new ModeChange(from, to, state, way, source))))))
                .filter(ModeChange::isReachable).toList();
    }

    private boolean isReachable() {
        // A subscription has neither flow nor the port's threshold, and refuses retryFor with a BOTHRESH.
        boolean onTopic = Stream.of(from, to).allMatch(mode -> mode.needsBothresh() || mode == Mode.ORDERED)
                && (from.needsBothresh() || to.needsBothresh());
        return (source == Source.QUEUE || onTopic) && (state != State.PAUSED || from.pauses())
                && (state != State.STOPPED || way != Way.RECONNECTION)
                && (way == Way.APPLY || !Set.of(State.SLOW, State.FAILING, State.STANDBY).contains(state))
                && (state != State.STANDBY || source == Source.QUEUE);
    }

    /** Returns every pair of modes with a retrying message, and further changes until any two values have met. */
    static List<ModeChange> cover() {
        List<ModeChange> all = all();
        List<ModeChange> chosen = new ArrayList<>(all.stream()
                .filter(change -> change.state == State.RETRYING && change.way == Way.APPLY).toList());
        Set<String> unmet = new HashSet<>();
        all.forEach(change -> unmet.addAll(change.pairs()));
        chosen.forEach(change -> unmet.removeAll(change.pairs()));
        while (!unmet.isEmpty()) {
            ModeChange best = Collections.max(all,
                    Comparator.comparingLong(change -> change.pairs().stream().filter(unmet::contains).count()));
            chosen.add(best);
            unmet.removeAll(best.pairs());
        }
        return chosen;
    }

    private Set<String> pairs() {
        List<String> values = List.of("from " + from, "to " + to, state.name(), way.name(), source.name());
        Set<String> pairs = new HashSet<>();
        values.forEach(one -> values.forEach(other -> pairs.add(one + " " + other)));
        return pairs;
    }

    /** Returns the mode that the port reports afterwards. A BOTHRESH ends the order. */
    String resultingMode() {
        if (to.isTimed()) {
            return to == Mode.FLOW || from == to ? "flow" : "ordered";
        }
        return to.pauses() ? "counted with outages" : "counted";
    }
}
