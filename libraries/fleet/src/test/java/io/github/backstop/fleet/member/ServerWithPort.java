// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.awaitility.Awaitility.await;

import io.github.backstop.common.property.SettingSource;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.Delegate;
import io.github.backstop.runtime.Delivery;
import io.github.backstop.runtime.ListenerPort;
import io.github.backstop.runtime.jmx.PortRegistration;
import io.github.backstop.runtime.retention.LeftState;
import io.github.backstop.runtime.retention.StateFile;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;

/** A real port that saves every stop in a file. It works on its caller's thread, and no timer fires by itself. */
final class ServerWithPort implements Delegate {
    static final String PORT = "orders";

    final String name;
    final MBeanServer jmx = MBeanServerFactory.newMBeanServer();
    final Ports ports = new Ports(jmx);
    volatile boolean openedConsumer;
    private final StateFile file;
    private ListenerPort port;

    ServerWithPort(String name, Path directory) {
        this.name = name;
        file = new StateFile(directory.resolve(name + "-state"), PORT);
    }

    void deploy() {
        Queue<Runnable> timers = new ConcurrentLinkedQueue<>();
        PortSettings settings = PortSettings.builder().set("stateRetention", "ALL", SettingSource.ADMIN_OBJECT).build();
        port = ListenerPort.builder(new PortIdentity(PORT, "shop", "ORDERS"), this).settings(() -> settings)
                .memory(file).work(Runnable::run).scheduler((delay, task) -> {
                    timers.add(task);
                    return () -> timers.remove(task);
                }).build();
        PortRegistration.register(port, jmx);
        CompletableFuture<PortState> opened = port.open();
        if (!opened.isDone()) { // it is asking a real database
            await().until(() -> {
                Optional.ofNullable(timers.poll()).ifPresent(Runnable::run);
                return opened.isDone();
            });
        }
    }

    Optional<LeftState> saved() {
        return file.recall();
    }

    void undeploy() {
        port.close();
    }

    void deliverPoison() {
        Delivery delivery = (Delivery) port.enter();
        delivery.started("ID:1", 1, false);
        delivery.completed(DeliveryOutcome.ROLLED_BACK, null);
    }

    @Override
    public void activate(Activation activation) {
        openedConsumer = true;
    }

    @Override
    public void deactivate() {
        // there is no connection to close
    }
}
