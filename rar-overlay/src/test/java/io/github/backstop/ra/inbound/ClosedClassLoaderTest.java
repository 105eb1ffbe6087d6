// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.ra.server.TestBean;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** At a shutdown, GlassFish closes an EAR's class loader before it stops the adapter inside. */
class ClosedClassLoaderTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAdapterStopsWithoutLoadingAClass(boolean hadBean) throws Exception {
        Archive archive = new Archive();
        Deployment deployment = (Deployment) archive.loadClass(DeployedAdapter.class.getName()).getConstructor()
                .newInstance();
        try (deployment) {
            if (hadBean) {
                deployment.deliverAndDeactivate();
            }
            archive.closed = true;
            deployment.stopAdapter();
            archive.closed = false;
        }

        assertThat(archive.loadedByTheStop).as("add these to ClassesOfAStop").isEmpty();
    }

    /** Shared by the test and the archive. */
    public interface Deployment extends AutoCloseable {
        void deliverAndDeactivate() throws Exception;

        void stopAdapter();

        @Override
        void close();
    }

    /** Runs inside the archive. */
    public static final class DeployedAdapter implements Deployment {
        private final Site site = new Site("DEFINE QLOCAL(Q1)");

        @Override
        public void deliverAndDeactivate() throws Exception {
            CountDownLatch delivered = new CountDownLatch(1);
            site.start("LP.CLOSED.LOADER", TestBean.transacted("Bean", (message, context) -> delivered.countDown()),
                    spec -> { });
            site.send("order");
            assertThat(delivered.await(60, TimeUnit.SECONDS)).isTrue();
            site.deactivateAll();
        }

        @Override
        public void stopAdapter() {
            site.adapter().stop();
        }

        @Override
        public void close() {
            site.close();
        }
    }

    /** Has its own copy of the adapter and its libraries, and shares the queue manager. */
    private static final class Archive extends ClassLoader {
        private final Thread stopper = Thread.currentThread();
        private final List<String> loadedByTheStop = new CopyOnWriteArrayList<>();
        private volatile boolean closed;

        Archive() {
            super(ClosedClassLoaderTest.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.matches("io\\.github\\.backstop\\.(ra|port|connector|dlq|requeue)\\..*")
                    || name.equals(Deployment.class.getName())) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? define(name) : loaded;
        }

        private Class<?> define(String name) throws ClassNotFoundException {
            if (closed && Thread.currentThread() == stopper) {
                loadedByTheStop.add(name);
            }
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
