// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.Activation;
import io.github.backstop.port.Delegate;
import io.github.backstop.port.Delivery;
import io.github.backstop.port.ListenerPort;
import io.github.backstop.port.internal.poison.FailureCounts;
import io.github.backstop.port.internal.poison.FailureRecord;
import io.github.backstop.port.internal.poison.Trial;
import io.github.backstop.port.policy.DeliveryOutcome;
import io.github.backstop.port.settings.PortSettings;
import io.github.backstop.port.settings.SettingSource;
import io.github.backstop.port.state.PortIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A queue, its backout queue and a consumer that does what the adapter does on IBM MQ, in virtual time. */
public final class SimulatedQueue implements Delegate {
    /** Returns what the bean throws for the message; null if it succeeds. */
    public interface Bean extends Function<String, Throwable> { }

    /** Stands for a bean that only calls setRollbackOnly. */
    public static final Throwable ROLLBACK_ONLY = new Throwable();

    private static final class Queued {
        final String id;
        int backoutCount;

        Queued(String id) {
            this.id = id;
        }
    }

    public final VirtualTime time = new VirtualTime();
    public final List<String> processed = new ArrayList<>();
    public final List<String> backedOut = new ArrayList<>();
    public final List<String> calls = new ArrayList<>();
    /** Messages that another server takes to the backout queue between the browse and the get of their put-back. */
    public final List<String> takenElsewhere = new ArrayList<>();

    private final List<Queued> queue = new LinkedList<>();
    private final QueuedWork work = new QueuedWork();
    private final int threshold;
    private final PortSettings settings;
    private final Bean bean;
    private ListenerPort port;
    private Activation activation;
    private Trial trial;

    public SimulatedQueue(int threshold, Bean bean, String... namesAndValues) {
        this.threshold = threshold;
        this.bean = bean;
        PortSettings.Builder values = PortSettings.builder().set("outageDetection", "true", SettingSource.ADMIN_OBJECT);
        for (int i = 0; i < namesAndValues.length; i += 2) {
            values.set(namesAndValues[i], namesAndValues[i + 1], SettingSource.ADMIN_OBJECT);
        }
        settings = values.build();
        restartServer();
    }

    /** The new port knows only what is on the queues. */
    public void restartServer() {
        if (port != null) {
            port.close();
        }
        port = ListenerPort.builder(new PortIdentity("simulated", "shop", "ORDERS"), this).settings(() -> settings)
                .work(work).scheduler(time).clock(time).build();
        port.open();
        work.runAll();
    }

    public ListenerPort port() {
        return port;
    }

    public void put(String prefix, int count) {
        IntStream.range(0, count).forEach(number -> put(prefix + number));
    }

    public void put(String id) {
        queue.add(new Queued(id));
    }

    public List<String> waiting() {
        return queue.stream().map(message -> message.id).toList();
    }

    @Override
    public void activate(Activation life) {
        activation = life;
        life.queueThreshold(threshold);
        putBack(!life.isTrial());
        trial = life.isTrial() ? life.beginTrial().orElseThrow() : null;
    }

    @Override
    public void deactivate() {
        activation = null;
    }

    @Override
    public boolean choosesMessages() {
        return true;
    }

    /** Delivers until the queue is empty or the port waits. */
    public void settle() {
        for (int steps = 0; step(); steps++) {
            assertThat(steps).as("steps without a wait").isLessThan(1_000_000);
        }
    }

    public void runFor(int seconds) {
        settle();
        for (int second = 0; second < seconds; second++) {
            time.advance(Duration.ofSeconds(1));
            settle();
        }
    }

    /** Returns false if nothing can happen until time passes or a message comes. */
    public boolean step() {
        time.advance(Duration.ZERO);
        work.runAll();
        if (activation == null) {
            return false;
        } else if (trial != null) {
            trialStep();
        } else if (queue.isEmpty()) {
            return false;
        } else {
            deliver(queue.get(0));
        }
        work.runAll();
        return true;
    }

    private void trialStep() {
        Trial.Step step = trial.next();
        Optional<String> id = switch (step) {
            case DONE -> Optional.empty();
            case FIRST -> find(trial.suspect().message().id()).or(() -> queue.stream().findFirst())
                    .map(message -> message.id);
            case SUSPECT -> Optional.of(trial.suspect().message().id());
            case WITNESS -> trial.chooseWitness(waiting().stream().limit(trial.sampleSize()).toList());
        };
        trial.deliverOnThisThread();
        if (step == Trial.Step.DONE) {
            activation.trialEnded();
        } else {
            id.flatMap(this::find).ifPresentOrElse(this::deliver, trial::noMessage);
        }
    }

    private Optional<Queued> find(String id) {
        return queue.stream().filter(message -> message.id.equals(id)).findFirst();
    }

    private void deliver(Queued message) {
        FailureRecord record = activation.failures();
        if (threshold > 0 && message.backoutCount >= threshold) {
            move(message); // by IBM's client, so the port is not told
            return;
        }
        Delivery delivery = (Delivery) port.enter();
        delivery.started(message.id, message.backoutCount + 1, message.backoutCount > 0);
        calls.add(message.id);
        Throwable thrown = bean.apply(message.id);
        if (thrown == null) {
            queue.remove(message);
            processed.add(message.id);
            delivery.completed(DeliveryOutcome.COMMITTED, null);
            return;
        }
        message.backoutCount++;
        if (delivery.completed(DeliveryOutcome.ROLLED_BACK, thrown == ROLLBACK_ONLY ? null : thrown).isPresent()) {
            putBack(false);
            if (record.pendingMove(message.id, message.backoutCount + 1).isPresent()) {
                move(message);
                record.left(message.id);
            }
        }
    }

    private void move(Queued message) {
        queue.remove(message);
        backedOut.add(message.id);
    }

    private void putBack(boolean last) {
        FailureCounts counts = activation.failures().counts();
        for (FailureCounts.PutBack due : counts.dueForPutBack()) {
            String id = due.message().id();
            Optional<Queued> waiting = find(id);
            if (waiting.isPresent() && waiting.get().backoutCount == 0) {
                counts.putBack(due);
            } else if (waiting.isPresent() && takenElsewhere.remove(id)) {
                counts.putBack(due);
                move(waiting.get());
            } else if (waiting.map(queue::remove).orElse(false) || (due.reclaims() && backedOut.remove(id))) {
                counts.putBack(due);
                put(id);
            } else if (last || !due.isRetried()) {
                counts.cancelPutBack(due);
            }
        }
    }
}
