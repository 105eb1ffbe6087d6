// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.group;

import io.github.backstop.common.FullHeap;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.ra.inbound.ProviderException;
import io.github.backstop.ra.mq.ConnectAdvice;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.Delegate;
import io.github.backstop.runtime.PortScheduler;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The consumers of a {@link GroupEngine} from one start of its port to the next stop. Each opens and closes on a thread
 * of its own, so that a silent member delays no other. Members that are not read are tried after each
 * recoveryInterval. Thread safe; the port is never called under this lock.
 */
final class Readers {
    private final String port;
    private final Roster roster;
    private final Function<Member, Delegate> engines;
    private final Activation activation;

    // guarded by this
    /** Those that are open or opening. */
    private final IdentityHashMap<Member, Reader> current = new IdentityHashMap<>();
    private final List<CompletableFuture<Void>> closing = new ArrayList<>();
    private PortScheduler.Timer timer = () -> { };
    private boolean started;
    private boolean closed;

    private final class Reader {
        final Member member;
        final Delegate engine;
        final Activation view = activation.forMember(cause -> lost(this, cause));
        /** Completes with what kept it from opening, if anything did. */
        final CompletableFuture<Optional<Throwable>> opening = new CompletableFuture<>();
        // guarded by the outer lock
        boolean open;

        Reader(Member member, Delegate engine) {
            this.member = member;
            this.engine = engine;
        }
    }

    Readers(String port, Roster roster, Function<Member, Delegate> engines, Activation activation) {
        this.port = port;
        this.roster = roster;
        this.engines = engines;
        this.activation = activation;
    }

    /** Opens the members that answer, and returns the consumer's name. {@link #close} must follow in any case. */
    String start() throws Exception {
        List<Reader> first = open(firstSurvey());
        List<Throwable> failures = first.stream().flatMap(reader -> reader.opening.join().stream()).toList();
        for (Throwable failure : failures) {
            if (failure instanceof InvalidPropertyException refused) {
                throw refused;
            }
        }
        synchronized (this) {
            if (current.isEmpty()) {
                throw !failures.isEmpty() && failures.get(0) instanceof Exception e ? e
                        : new JMSException(roster.problem());
            }
            started = true;
        }
        showProblem();
        scheduleSurvey();
        return first.get(0).engine.consumer();
    }

    private List<Member> firstSurvey() throws ProviderException {
        if (!activation.isRecovery()) {
            roster.connections().allowLogin(port);
        }
        try {
            return roster.survey();
        } catch (JMSException e) {
            if (MqConnections.isPausedLogin(e)) {
                activation.notAttempted();
            }
            throw ProviderException.ofStart(roster.connections().toString(), roster.connections().settings(), e,
                    ConnectAdvice.of(e, roster.connections().settings()));
        }
    }

    private synchronized List<Reader> open(List<Member> members) {
        List<Reader> fresh = members.stream().filter(member -> !closed && !current.containsKey(member))
                .map(member -> new Reader(member, engines.apply(member))).toList();
        for (Reader reader : fresh) {
            current.put(reader.member, reader);
            OwnThreads.start("member", port, () -> reader.opening.complete(open(reader)));
        }
        return fresh;
    }

    private Optional<Throwable> open(Reader reader) {
        try {
            reader.engine.activate(reader.view);
        } catch (Exception | Error e) {
            lost(reader, e);
            reader.view.memberLeft();
            return Optional.of(e);
        }
        synchronized (this) {
            if (current.get(reader.member) == reader) {
                reader.open = true;
                roster.opened(reader.member);
            } else { // lost or closed meanwhile
                closeInBackground(reader);
            }
        }
        showProblem();
        return Optional.empty();
    }

    private void lost(Reader reader, Throwable cause) {
        boolean last;
        synchronized (this) {
            if (current.get(reader.member) != reader) {
                return;
            }
            remove(reader);
            roster.failed(reader.member, cause instanceof ProviderException provider ? provider.detail()
                    : MqFailure.named(cause));
            last = started && current.isEmpty();
        }
        showProblem();
        if (last) {
            activation.connectionLost(cause);
        }
    }

    private void remove(Reader reader) {
        current.remove(reader.member);
        if (reader.open) {
            roster.closed(reader.member);
            closeInBackground(reader);
        }
    }

    private void closeInBackground(Reader reader) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        closing.removeIf(CompletableFuture::isDone);
        closing.add(done);
        OwnThreads.start("member", port, () -> {
            try {
                reader.engine.deactivate();
            } catch (Exception e) {
                AdapterMessage.CLOSE_FAILED.log(port, "the consumer of " + reader.member.name(), e);
            } finally {
                done.complete(null);
                reader.view.memberLeft();
            }
        });
    }

    /** The attempt of a paused port is short, and has to know all its consumers from the start. */
    private synchronized void scheduleSurvey() {
        if (!closed && !activation.isTrial()) {
            timer.cancel(); // a full heap can make a survey run twice
            timer = activation.time().schedule(activation.settings().recoveryInterval(),
                    () -> OwnThreads.start("members", port, FullHeap.retrying(this::survey)));
        }
    }

    private void survey() {
        try {
            List<Member> answering = roster.survey();
            closeThoseThatLeft();
            open(answering);
        } catch (JMSException e) {
            AdapterMessage.PROVIDER_ERROR.debug(port, MqFailure.of(e).text()); // the roster shows it
        } finally {
            showProblem();
            scheduleSurvey();
        }
    }

    private synchronized void closeThoseThatLeft() {
        List<Member> members = roster.members();
        List.copyOf(current.values()).stream().filter(reader -> !members.contains(reader.member))
                .forEach(this::remove);
    }

    private synchronized void showProblem() {
        activation.membersUnavailable(roster.problem());
    }

    /** Waits for the consumers that are open. One that is still opening closes itself. */
    void close() {
        List<CompletableFuture<Void>> awaited;
        synchronized (this) {
            closed = true;
            timer.cancel();
            List.copyOf(current.values()).forEach(this::remove);
            awaited = List.copyOf(closing);
        }
        awaited.forEach(CompletableFuture::join);
    }
}
