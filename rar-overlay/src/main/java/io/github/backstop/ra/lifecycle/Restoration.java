// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.platform.PayaraEvents;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortWork;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;

/**
 * Puts the ports of beans back that the server has left without an adapter, as they were, and closes them when their
 * application ends: a server that has forgotten to activate a bean forgets to deactivate it as well.
 */
final class Restoration {
    static final String LEFT = "the server has stopped the adapter while the application goes on, and has not "
            + "activated the bean again";
    /** Until the server has put its administered objects back into JNDI, and between two looks. */
    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** Then a port is put back without its administered object, which it will name as the reason of its stop. */
    private static final int MOST_WAITS = 10;

    private final PortLifecycle lifecycle;
    private final Restorer adapter;
    private final PortScheduler scheduler;
    private final PortWork work;
    private final List<LeftEndpoint> left = LeftEndpoints.take();

    Restoration(PortLifecycle lifecycle, Restorer adapter, PortScheduler scheduler, PortWork work) {
        this.lifecycle = lifecycle;
        this.adapter = adapter;
        this.scheduler = scheduler;
        this.work = work;
    }

    void begin() {
        if (!left.isEmpty()) {
            OwnThreads.start("restore", "all", this::restoreAfterReconfiguration);
        }
    }

    /** Any earlier, a bean would miss the factories that the server has yet to bind. */
    private void restoreAfterReconfiguration() {
        try {
            PayaraEvents.awaitReconfiguration();
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            LifecycleMessage.NOT_WATCHED.log("the end of a change of the adapter's configuration", e);
        }
        later(() -> restore(left, 1));
    }

    /** The adapter stops: what it has not put back is the next one's. */
    void end() {
        LeftEndpoints.giveBack(left);
    }

    private void later(Runnable step) {
        try {
            scheduler.schedule(PAUSE, () -> work.execute(step));
        } catch (RejectedExecutionException e) {
            // this adapter has stopped as well
        }
    }

    private void restore(List<LeftEndpoint> endpoints, int attempt) {
        List<LeftEndpoint> waiting = new ArrayList<>();
        for (LeftEndpoint endpoint : endpoints) {
            MessageEndpointFactory factory = endpoint.factory().get();
            if (factory == null || !LeftEndpoint.isAlive(factory)) {
                LeftEndpoints.forget(endpoint);
            } else if (attempt < MOST_WAITS && !adapter.hasObjectsOf(endpoint.spec())) {
                waiting.add(endpoint);
            } else {
                restore(factory, endpoint);
            }
        }
        if (waiting.isEmpty()) {
            later(this::watch);
        } else {
            later(() -> restore(waiting, attempt + 1));
        }
    }

    private void restore(MessageEndpointFactory factory, LeftEndpoint endpoint) {
        if (!LeftEndpoints.forget(endpoint)) {
            return; // the server has activated it meanwhile
        }
        try {
            adapter.restore(factory, endpoint.spec(), endpoint.state());
            AdapterMessage.RESTORED.log(endpoint.port());
        } catch (ResourceException | RuntimeException e) {
            AdapterMessage.NOT_RESTORED.log(endpoint.port(), e.getMessage(), endpoint.remedy());
            Sentence why = e instanceof InvalidPropertyException refused ? refused.sentence() : Sentence.ofException(e);
            LeftEndpoints.waits(endpoint, LEFT + "; the port could not be put back: " + why.plain());
        }
    }

    /** The server may also have activated a bean just while it was being put back, which gave it two consumers. */
    private void watch() {
        if (lifecycle.closeRestored(
                factory -> !LeftEndpoint.isAlive(factory) || lifecycle.isActivatedByServer(factory))) {
            later(this::watch);
        }
    }
}
