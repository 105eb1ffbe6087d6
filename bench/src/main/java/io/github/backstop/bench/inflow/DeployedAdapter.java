// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.inflow;

import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopResourceAdapter;
import jakarta.jms.MessageListener;
import jakarta.resource.ResourceException;
import java.util.HashMap;
import java.util.Map;

/** One running adapter with any number of transacted beans. Not thread safe. */
public final class DeployedAdapter implements AutoCloseable {

    private final ServerThreads server = new ServerThreads();
    private final BackstopResourceAdapter adapter = new BackstopResourceAdapter();
    private final Map<Beans, BackstopActivationSpec> deployed = new HashMap<>();

    public DeployedAdapter() {
        adapter.start(server);
    }

    /** Applies to the beans that are deployed afterwards. */
    public void queueWatchInterval(int seconds) {
        adapter.setQueueWatchInterval(String.valueOf(seconds));
    }

    public void deploy(BackstopActivationSpec spec, MessageListener bean) throws ResourceException {
        Beans beans = new Beans(bean, true);
        spec.setResourceAdapter(adapter);
        adapter.endpointActivation(beans, spec);
        deployed.put(beans, spec);
    }

    public void undeployAll() {
        deployed.forEach(adapter::endpointDeactivation);
        deployed.keySet().forEach(Beans::undeploy);
        deployed.clear();
    }

    @Override
    public void close() {
        undeployAll();
        adapter.stop();
        server.close();
    }
}
