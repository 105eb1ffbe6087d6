// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.member.Diagnoses;
import io.github.backstop.fleet.member.Diagnosis;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.FleetPort.Share;
import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.fleet.watch.Alert.Mark;
import io.github.backstop.fleet.watch.Successes.Success;
import io.github.backstop.fleet.watch.Trouble.Kind;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.PortStatus.Stopper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The {@link Troubles} of one port, on all its servers.
 *
 * @param self             the name of this server
 * @param onlyDisconnected whether it is among the {@link IdleDisconnections}
 */
record PortTroubles(FleetPort port, String self, Map<Trouble.Key, Alert> reported, Success success,
        boolean onlyDisconnected) {
    /** A port may keep starting and stopping for these, which is all one trouble. */
    private static final Set<Stopper> RETRIED_STOPS = Set.of(Stopper.NO_PLACE_FOR_MESSAGE, Stopper.CONSUMER_FAILED);
    /** After a restart or a takeover, a message waits for its delay and fails for a while before it counts again. */
    private static final Duration RECOUNT = Duration.ofMinutes(3);
    /** A long delay lengthens that. But a busy port always retries some message, and must get its end too. */
    private static final Duration RECOUNT_WHILE_RETRYING = Duration.ofMinutes(15);
    /** A server may take the trouble with it, and bring it back. */
    private static final Duration RESTART = Duration.ofMinutes(5);

    /** Returns the present troubles and the ends of the reported ones, the most urgent first. */
    List<Trouble> seen() {
        List<Trouble> judged = judge();
        // A chat is read by port. Its last notification holds only if it is about one of these, or one is yet to come.
        boolean restate = judged.stream().allMatch(trouble -> alert(trouble.key().kind()).has(Mark.SUPERSEDED));
        List<Trouble> seen = new ArrayList<>();
        for (Trouble trouble : judged) {
            if (trouble.present()) {
                seen.add(restate && !hasLastAction(trouble) ? trouble.restated() : trouble);
                restate = false;
            } else {
                seen.add(withWhatRemains(trouble, judged));
            }
        }
        return seen;
    }

    private List<Trouble> judge() {
        List<Trouble> judged = new ArrayList<>();
        if (port.isMissing()) {
            judged.add(present(Kind.MISSING, port.worst()));
            return judged;
        }
        absent(Kind.MISSING, PortTexts::deployed).ifPresent(judged::add);
        stopped().ifPresent(judged::add);
        paused().ifPresent(judged::add);
        stalled().ifPresent(judged::add);
        failing().ifPresent(judged::add);
        return judged;
    }

    /** The stall of a stopped port, for example, has the advice of its stop. */
    private boolean hasLastAction(Trouble trouble) {
        return trouble.key().othersOfPort().stream().map(other -> alert(other.kind()))
                .anyMatch(other -> !other.has(Mark.SUPERSEDED) && other.actions().indexOf(trouble.action()) == 0);
    }

    private Trouble withWhatRemains(Trouble end, List<Trouble> judged) {
        List<Trouble.Key> ending = judged.stream().filter(trouble -> !trouble.present()).map(Trouble::key).toList();
        for (Trouble.Key other : end.key().othersOfPort()) {
            if (reported.containsKey(other) && !ending.contains(other)) {
                String event = other.kind().event();
                return end.adding("Another alert of this port is still open: " + event + ". Act on that one.");
            }
        }
        if (isStoppedEverywhere()) {
            return end.adding("The port delivers nothing until it is started. Start it when it should run.");
        }
        return end;
    }

    /** The consumer of a failing port stays open, as does that of a stalled one unless its broker was lost. */
    private boolean hasLostPublications(Kind kind) {
        boolean stayedOpen = kind == Kind.FAILING || (kind == Kind.STALLED && !onlyDisconnected);
        return texts().isNonDurable() && !stayedOpen;
    }

    static Optional<Trouble> unwatched(Trouble.Key key, FleetView view, PortNames names) {
        String name = key.subject();
        if (view.allPorts().stream().map(FleetPort::name).anyMatch(name::equals)) {
            return Optional.empty();
        }
        return Optional.of(new Trouble(key, false, name, "Port " + names.of(name) + " was retired, and is no longer "
                + "watched. Check that no message is left on its queue, where it could expire.", "", 0));
    }

    private Optional<Trouble> stopped() {
        Optional<Share> stop = stop();
        if (stop.isPresent()) {
            return Optional.of(present(Kind.STOPPED, stop.get()));
        }
        if (isStoppedEverywhere()) {
            // A stop by initialState begins no alert, but it is no start either.
            return isOpen(Kind.STOPPED) ? Optional.of(present(Kind.STOPPED, port.worst())) : Optional.empty();
        }
        if (isChanging()) {
            return Optional.empty();
        }
        return absent(Kind.STOPPED, PortTexts::started);
    }

    private Optional<Trouble> paused() {
        PausedServers servers = new PausedServers(port, self, alert(Kind.PAUSED).witnesses());
        Optional<Share> pause = pause();
        if (pause.isPresent()) {
            return Optional.of(present(Kind.PAUSED, pause.get()).seenBy(servers.witnesses()));
        }
        if (!servers.awaited().isEmpty()) {
            return afterReconnection(servers.awaited());
        }
        if (!flows()) {
            return Optional.empty();
        }
        Optional<Trouble> end = absent(Kind.PAUSED, this::resumed);
        List<String> unproven = servers.unproven();
        return unproven.isEmpty() ? end : end.map(news -> news.adding(PortTexts.mayRemainOn(unproven)));
    }

    /** An alert that waits for a commit must not go on asking for a connection that is back. */
    private Optional<Trouble> afterReconnection(List<String> awaited) {
        List<String> sent = alert(Kind.PAUSED).actions();
        if (sent.isEmpty() || !Diagnosis.mayBeOfConnection(sent.get(0)) || isChanging()) {
            return Optional.empty();
        }
        // With the code of its pause, a further short pause is no other action.
        String action = sent.stream().filter(code -> !Diagnosis.mayBeOfConnection(code)).findFirst().orElse("fix");
        return Optional.of(new Trouble(key(Kind.PAUSED), true, port.name(), texts().awaitingCommit(awaited), "", 0,
                Optional.of(port.worst().condition().kind())).advising(action)
                .seenBy(alert(Kind.PAUSED).witnesses()));
    }

    private Optional<Trouble> stalled() {
        if (!port.isStuck()) {
            return flows() ? absent(Kind.STALLED, this::resumed) : Optional.empty();
        }
        if (pause().isPresent() || isStoppedByFault()) {
            return Optional.empty(); // that already tells why messages wait
        }
        Optional<Share> stall = share(status -> status.condition() == Condition.STALLED
                || status.condition() == Condition.NOT_FLOWING);
        return Optional.of(present(Kind.STALLED, stall.orElse(port.worst())));
    }

    private String resumed(PortTexts texts) {
        return onlyDisconnected && success != Success.SEEN ? texts.reconnected() : texts.resumed();
    }

    /** These messages are on the queue, so no server takes them with it. */
    private Optional<Trouble> failing() {
        long count = port.figures().failing().count();
        if (count == 0 && !flows()) {
            return Optional.empty();
        }
        if (count == 0) {
            Duration recount = port.mostRetrying() > 0 ? RECOUNT_WHILE_RETRYING : RECOUNT;
            return absent(Kind.FAILING, PortTexts::noneFailing).map(end -> end.after(recount));
        }
        Diagnosis diagnosis = Diagnoses.ofFailing(port);
        Share share = port.failing();
        boolean onSome = share.condition().kind() == Condition.FAILING && share.servers() < port.servers();
        String text = texts().firing(diagnosis, share, onSome ? texts().where(share, self) : "");
        return Optional.of(new Trouble(key(Kind.FAILING), true, port.name(), text, share.condition().outline(), count,
                Optional.of(port.worst().condition().kind())).diagnosed(diagnosis));
    }

    private Trouble present(Kind kind, Share share) {
        String where = texts().where(share, self);
        Diagnosis diagnosis = Diagnoses.of(port, share);
        return new Trouble(key(kind), true, port.name(), texts().firing(diagnosis, share, where),
                share.condition().outline(), 0,
                Optional.of(kind == Kind.STOPPED ? Condition.STOPPED : share.condition().kind()))
                .diagnosed(diagnosis).seenBy(Witnesses.ofServers(port.servers()));
    }

    /** Returns the end of the alert, if that is open. */
    private Optional<Trouble> absent(Kind kind, Function<PortTexts, String> news) {
        if (!isOpen(kind)) {
            return Optional.empty();
        }
        if (hasLostServers(kind)) {
            return Optional.of(end(kind, texts().unwatched(kind, alert(kind).witnesses().servers())).after(RESTART));
        }
        if (success == Success.NONE && stop().isPresent() && kind != Kind.STALLED) {
            // Successes count from the stop, which may have followed the commit that cured this trouble.
            return Optional.of(end(kind, news.apply(new PortTexts(port, Success.UNKNOWN))));
        }
        return Optional.of(end(kind, news.apply(texts())));
    }

    private Trouble end(Kind kind, String text) {
        Trouble end = new Trouble(key(kind), false, port.name(), text, "", 0,
                Optional.of(port.worst().condition().kind()));
        if (hasLostPublications(kind)) {
            return end.adding("Its subscription is not durable, so any publications that it missed are lost. Tell "
                    + "the application's team.");
        }
        return alert(kind).hasWarnedOfExpiry() ? end.adding("Tell the senders that messages may have expired.") : end;
    }

    private PortTexts texts() {
        return new PortTexts(port, success);
    }

    private Alert alert(Kind kind) {
        return reported.getOrDefault(key(kind), Alert.NONE);
    }

    private boolean hasLostServers(Kind kind) {
        return port.servers() < alert(kind).witnesses().servers();
    }

    private boolean isChanging() {
        return share(status -> status.condition().isChanging()).isPresent();
    }

    private boolean isStoppedEverywhere() {
        return share(status -> status.condition() != Condition.STOPPED).isEmpty();
    }

    private Optional<Share> stop() {
        return share(status -> RETRIED_STOPS.contains(status.stoppedBy())
                || (status.condition() == Condition.STOPPED && status.stoppedBy() != Stopper.INITIAL_STATE));
    }

    private boolean isStoppedByFault() {
        Optional<Share> stop = stop();
        return stop.isPresent() && !stop.get().condition().status().stoppedBy().isWanted();
    }

    private Optional<Share> pause() {
        return share(status -> status.condition().awaitsAttempt());
    }

    private boolean flows() {
        return port.flows() && pause().isEmpty();
    }

    private boolean isOpen(Kind kind) {
        return reported.containsKey(key(kind));
    }

    private Trouble.Key key(Kind kind) {
        return new Trouble.Key(kind, port.name());
    }

    private Optional<Share> share(Predicate<PortStatus> test) {
        return port.conditions().stream().filter(share -> test.test(share.condition().status())).findFirst();
    }
}
