// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A second class loader stands for a second archive. */
class OtherArchivesTest {

    @Test
    void aStopReachesAListenerThatSharesNoClassWithTheAnnouncer() throws Exception {
        AtomicInteger told = new AtomicInteger();
        URL classes = OtherArchives.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader archive = new URLClassLoader(new URL[] {classes}, ClassLoader.getPlatformClassLoader())) {
            Method announce = archive.loadClass(OtherArchives.class.getName()).getDeclaredMethod("announceStop");
            announce.setAccessible(true);

            Runnable removal = OtherArchives.listen(told::incrementAndGet);
            announce.invoke(null);
            removal.run();
            announce.invoke(null);
        }

        assertThat(told).hasValue(1);
    }
}
