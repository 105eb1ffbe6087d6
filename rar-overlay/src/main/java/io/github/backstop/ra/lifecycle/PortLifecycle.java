// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import io.github.backstop.platform.DeactivationScope;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortTime;
import io.github.backstop.runtime.PortWork;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The beans of one adapter: ends them together, and hands them to the next adapter if the server makes one anew. */
public final class PortLifecycle {
    private static final String APPLICATION_ENDED = "its application ended";
    private static final String ADAPTER_STOPS = "the adapter is stopping";

    private final CoordinatedStop stop;
    private final LeftEndpoints left = new LeftEndpoints();
    private volatile Restoration restoration;

    public PortLifecycle(PortTime time) {
        stop = new CoordinatedStop(time);
    }

    /** From now on the ports close as soon as the server begins to stop. */
    public void start() {
        ServerWatch.add(this);
    }

    /** Puts back what a former adapter has left. */
    public void restore(Restorer adapter, PortScheduler scheduler, PortWork work) {
        restoration = new Restoration(this, adapter, scheduler, work);
        restoration.begin();
    }

    /** The server is about to activate the bean itself, which replaces what was restored for it. */
    public void activating(MessageEndpointFactory factory) {
        LeftEndpoints.activated(factory);
        closeRestored(other -> other.equals(factory) || !LeftEndpoint.isAlive(other));
    }

    public void add(ActiveBean bean) {
        stop.add(bean);
    }

    /** Closes a bean whose activation has failed. */
    public void close(ActiveBean failed) {
        CoordinatedStop.await(stop.begin(ADAPTER_STOPS, failed::equals, any -> false));
    }

    /** The server deactivates the bean. Returns when it has drained, with all that are likely to follow it. */
    public void deactivate(ActiveBean ending) {
        if (stop.open().contains(ending)) {
            left.deactivated(LeftEndpoint.of(ending));
        }
        // The scope is a guess, and a wrong one must cost nobody a publication.
        Predicate<ActiveBean> canWait = Predicate.not(ActiveBean::isNonDurable);
        CoordinatedStop.await(switch (DeactivationScope.ofCaller()) {
            case BEAN -> stop.begin("the server has deactivated its bean", ending::equals, any -> false);
            case APPLICATION -> stop.begin(APPLICATION_ENDED, ending::equals, canWait.and(of(ending.application())));
            case ADAPTER -> stop.begin("the server is ending the adapter's beans", ending::equals, canWait);
        });
    }

    private static Predicate<ActiveBean> of(String application) {
        return bean -> bean.application().equals(application);
    }

    /** @return how many beans were still open; the next adapter finds them */
    public int stop() {
        List<ActiveBean> open = stop.open();
        List<LeftEndpoint> leaving;
        try {
            leaving = left.stop(open.stream().map(LeftEndpoint::of).toList());
        } finally {
            closeAll();
        }
        for (LeftEndpoint endpoint : leaving) {
            if (endpoint.isAlive()) {
                AdapterMessage.LEFT.log(endpoint.port(), endpoint.remedy());
                LeftEndpoints.waits(endpoint, Restoration.LEFT);
            }
        }
        if (restoration != null) {
            restoration.end();
        }
        return open.size();
    }

    private void closeAll() {
        try {
            CoordinatedStop.await(stop.begin(ADAPTER_STOPS, any -> true, any -> false));
        } finally {
            ServerWatch.remove(this);
        }
    }

    /** Of what was restored. @return whether something is left */
    boolean closeRestored(Predicate<MessageEndpointFactory> ended) {
        List<ActiveBean> restored = stop.open().stream().filter(ActiveBean::isRestored).toList();
        List<ActiveBean> closing = restored.stream().filter(bean -> ended.test(bean.factory())).toList();
        if (!closing.isEmpty()) {
            CoordinatedStop.await(stop.begin(APPLICATION_ENDED, closing::contains, any -> false));
            closing.forEach(bean -> AdapterMessage.RESTORED_ENDED.log(bean.portName()));
        }
        return closing.size() < restored.size();
    }

    boolean isActivatedByServer(MessageEndpointFactory factory) {
        return stop.open().stream().anyMatch(bean -> !bean.isRestored() && bean.factory().equals(factory));
    }

    CompletableFuture<Void> serverStops() {
        return stop.begin("the server is stopping", any -> true, any -> false);
    }

    CompletableFuture<Void> adapterWillStop() {
        return stop.begin("the server is about to stop the adapter", any -> false, any -> true);
    }

    CompletableFuture<Void> applicationWillEnd(String application) {
        return stop.begin("application " + application + " is being undeployed", any -> false, of(application));
    }
}
