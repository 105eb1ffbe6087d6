// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.ra.config.AdapterProperties;
import io.github.backstop.ra.config.DelegateSettings.AdapterKey;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.requeue.jms.ProviderLogin;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ResourceAdapter;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The wrapped adapters, each started when its first port starts and stopped with our own. A start that fails is the
 * port's business: it is tried again with the port. An adapter whose archive has been deployed again is replaced, and
 * stopped when its last endpoint has gone: a port would not notice that its adapter was stopped under it.
 */
public final class DelegateAdapters implements AutoCloseable {
    private final BootstrapContext context;
    // guarded by this
    private final Map<AdapterKey, ResourceAdapter> running = new LinkedHashMap<>();
    private final Map<ResourceAdapter, AdapterKey> replaced = new IdentityHashMap<>();
    private final Map<ResourceAdapter, Integer> endpoints = new IdentityHashMap<>();
    private final Map<ResourceAdapter, Object> locks = new ConcurrentHashMap<>();
    private final Map<List<Object>, ProviderLogin> logins = new ConcurrentHashMap<>();

    public DelegateAdapters(BootstrapContext context) {
        this.context = context;
    }

    /**
     * Starts the adapter unless it runs.
     *
     * @throws io.github.backstop.common.property.InvalidPropertyException if it cannot be made of these settings
     * @throws Exception if it does not start
     */
    synchronized ResourceAdapter get(AdapterKey key) throws Exception {
        ResourceAdapter known = running.get(key);
        DelegateClasses classes = new DelegateClasses(key.lookup());
        String property = AdapterProperties.DELEGATE_CLASS.name();
        if (known != null && known.getClass() == classes.find(property, key.adapterClass())) {
            return known;
        } else if (known != null) {
            replaced.put(running.remove(key), key);
            stopIfUnused(known);
        }
        ResourceAdapter fresh = classes.make(property, key.adapterClass(), ResourceAdapter.class);
        BeanProperties properties = new BeanProperties(fresh, AdapterProperties.DELEGATE_PROPERTIES.name());
        key.properties().forEach(properties::set);
        ContextLoader.callAs(fresh.getClass(), () -> {
            fresh.start(ActiveMqContext.forAdapter(fresh.getClass(), context));
            return null;
        });
        running.put(key, fresh);
        AdapterMessage.DELEGATE_STARTED.log(key);
        return fresh;
    }

    /** The adapter is to get an endpoint, and keeps running until {@link #release}. */
    synchronized void retain(ResourceAdapter adapter) {
        endpoints.merge(adapter, 1, Integer::sum);
    }

    synchronized void release(ResourceAdapter adapter) {
        endpoints.computeIfPresent(adapter, (same, count) -> count == 1 ? null : count - 1);
        stopIfUnused(adapter);
    }

    private void stopIfUnused(ResourceAdapter adapter) {
        if (replaced.containsKey(adapter) && !endpoints.containsKey(adapter)) {
            locks.remove(adapter);
            stop(replaced.remove(adapter), adapter);
        }
    }

    /** Not the adapter's own monitor, which its threads may need during an activation. */
    Object lockOf(ResourceAdapter adapter) {
        return locks.computeIfAbsent(adapter, first -> new Object());
    }

    /** Ports that activate with the same values share the limit on refused logins. */
    ProviderLogin loginOf(List<Object> values) {
        return logins.computeIfAbsent(values, first -> new ProviderLogin());
    }

    @Override
    public synchronized void close() {
        running.forEach(DelegateAdapters::stop);
        running.clear();
        replaced.forEach((adapter, key) -> stop(key, adapter));
        replaced.clear();
    }

    private static void stop(AdapterKey key, ResourceAdapter adapter) {
        try {
            ContextLoader.callAs(adapter.getClass(), () -> {
                adapter.stop();
                return null;
            });
        } catch (Exception e) {
            AdapterMessage.DELEGATE_NOT_STOPPED.log(key, e);
        }
    }
}
