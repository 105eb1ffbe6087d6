// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.inflow;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What benchmark 1 counts in bytes, as those are the same on each machine: once compiled, a delivery costs so much. */
@Timeout(300)
@Tag("slow")
class OverlayAllocationTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int DELIVERIES = 20_000;
    /** Until the compiler, which has threads of its own, has done its work. */
    private static final int MOST_ROUNDS = 2_000;
    /** Several times today's figure: it catches a copied body or a stack trace, and leaves room for a new field. */
    private static final long BYTES = 1024;
    private static final long FINGERPRINT_BYTES = 500;

    @ParameterizedTest(name = "an endpoint for each delivery: {0}")
    @ValueSource(booleans = {false, true})
    void aDeliveryBehindAPortAllocatesAtMostAKilobyteMore(boolean fresh) throws Exception {
        long bare = least(false, fresh, false, 0);
        assertThat(least(true, fresh, false, bare + BYTES) - bare).isLessThanOrEqualTo(BYTES);
    }

    @Test
    void theFingerprintOfAnEmptyIbmMqMessageAddsAtMost500Bytes() throws Exception {
        long limit = least(false, false, true, 0) + BYTES + FINGERPRINT_BYTES;
        assertThat(least(true, false, true, limit)).isLessThanOrEqualTo(limit);
    }

    /** @param enough ends the search */
    private static long least(boolean port, boolean fresh, boolean ibmIds, long enough) throws Exception {
        FakeDelivery delivery = new FakeDelivery();
        delivery.port = port;
        delivery.fresh = fresh;
        delivery.ibmIds = ibmIds;
        delivery.activate();
        try {
            long least = Long.MAX_VALUE;
            for (int round = 0; round < (port ? MOST_ROUNDS : 100) && least > enough; round++) {
                long before = THREADS.getCurrentThreadAllocatedBytes();
                for (int i = 0; i < DELIVERIES; i++) {
                    delivery.deliver();
                }
                least = Math.min(least, (THREADS.getCurrentThreadAllocatedBytes() - before) / DELIVERIES);
            }
            return least;
        } finally {
            delivery.deactivate();
        }
    }
}
