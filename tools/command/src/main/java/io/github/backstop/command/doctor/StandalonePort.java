// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopResourceAdapter;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.work.Work;
import jakarta.resource.spi.work.WorkManager;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.ObjectName;

/** Runs the real resource adapter with one listener port, without an application server. */
final class StandalonePort implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final BackstopResourceAdapter adapter = new BackstopResourceAdapter();
    private final BackstopActivationSpec spec = new BackstopActivationSpec();
    private final ScenarioBean bean;
    private boolean active;

    StandalonePort(ScenarioBean bean) {
        this.bean = bean;
    }

    ListenerPortMXBean start(Map<String, String> properties) throws ResourceException, JMException {
        WorkManager work = withMethod(WorkManager.class, "scheduleWork", arguments -> {
            threads.execute((Work) arguments[0]);
            return null;
        });
        adapter.start(withMethod(BootstrapContext.class, "getWorkManager", arguments -> work));
        String name = "doctor-" + UUID.randomUUID();
        spec.giveAll(properties);
        spec.setListenerPort(name);
        spec.setResourceAdapter(adapter);
        adapter.endpointActivation(bean, spec);
        active = true;
        return JMX.newMXBeanProxy(ManagementFactory.getPlatformMBeanServer(),
                new ObjectName("io.github.backstop:type=ListenerPort,name=" + ObjectName.quote(name)),
                ListenerPortMXBean.class);
    }

    @Override
    public void close() {
        if (active) {
            adapter.endpointDeactivation(bean, spec);
        }
        bean.undeploy();
        adapter.stop();
        threads.shutdown();
    }

    /** A port needs one method of each server interface. Getters of optional services return null. */
    private static <T> T withMethod(Class<T> type, String name, Function<Object[], Object> implementation) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> {
                    if (method.getName().equals(name)) {
                        return implementation.apply(arguments);
                    }
                    if (method.getName().startsWith("get")) {
                        return null;
                    }
                    throw new UnsupportedOperationException(method + " needs an application server");
                }));
    }
}
