// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.server.TestServer;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.concurrent.FutureTask;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** WildFly's recovery goes on calling the factory of an adapter that failed to start, and dies of any Error. */
@Tag("client")
class FailedAdapterTest {

    @Test
    void aFactoryWhoseClassLoaderIsClosedThrowsNoError() throws Exception {
        ManagedConnectionFactory factory = undeployedFactory();

        assertThatThrownBy(() -> scan(factory)).cause().isInstanceOf(ResourceException.class)
                .hasMessageContaining("restart the server");
    }

    /** After an exception, Payara would recover without the queue manager, and forget what it has to commit there. */
    @Test
    void payarasRecoveryGetsTheError() throws Exception {
        ManagedConnectionFactory factory = undeployedFactory();

        assertThatThrownBy(() -> scan(factory, "Recovery Helper Thread")).cause().isInstanceOf(LinkageError.class);
    }

    @Test
    void recoveryGetsNoConnectionToKeepUntilTheAdapterHasStarted() throws Exception {
        try (EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").port(0).start();
                TestServer server = new TestServer()) {
            BackstopResourceAdapter adapter = new BackstopResourceAdapter();
            adapter.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
            BackstopManagedConnectionFactory factory = new BackstopManagedConnectionFactory();
            factory.setResourceAdapter(adapter);

            factory.createManagedConnection(null, null).destroy(); // as for a pool's prefill
            assertThatThrownBy(() -> scan(factory)).cause().isInstanceOf(ResourceException.class)
                    .hasMessageContainingAll("has not started", "restart the server");

            adapter.start(server);
            try {
                assertThat(scan(factory)).isEmpty();
            } finally {
                adapter.stop();
            }
        }
    }

    private static ManagedConnectionFactory undeployedFactory() throws Exception {
        try (URLClassLoader deployment = new Deployment()) {
            return deployment.loadClass(BackstopManagedConnectionFactory.class.getName())
                    .asSubclass(ManagedConnectionFactory.class).getConstructor().newInstance();
        }
    }

    private static Xid[] scan(ManagedConnectionFactory factory) throws Exception {
        return scan(factory, "Periodic Recovery");
    }

    private static Xid[] scan(ManagedConnectionFactory factory, String thread) throws Exception {
        FutureTask<Xid[]> scan = new FutureTask<>(() -> {
            ManagedConnection connection = factory.createManagedConnection(null, null);
            try {
                return connection.getXAResource().recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);
            } finally {
                connection.destroy();
            }
        });
        new Thread(scan, thread).start();
        return scan.get();
    }

    /** Has its own copy of the adapter's classes. */
    private static final class Deployment extends URLClassLoader {
        Deployment() {
            super(new URL[] {BackstopResourceAdapter.class.getProtectionDomain().getCodeSource().getLocation()},
                    Deployment.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            return name.startsWith("io.github.backstop.ra.") && findLoadedClass(name) == null ? findClass(name)
                    : super.loadClass(name, resolve);
        }
    }
}
