// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.support.QuietPortLog;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Holds each {@link GeneratedWorkload} to the {@link FlowPromises}, and runs BOTHRESH(3) beside it.
 * {@code -Dflow.first=N -Dflow.seeds=1} repeats one, and {@code -Dflow.full=true} prints the figures of both.
 */
@ExtendWith(QuietPortLog.class)
@Tag("slow")
class GeneratedFlowTest {

    static LongStream seeds() {
        long first = Long.getLong("flow.first", 0);
        return LongStream.range(first, first + Long.getLong("flow.seeds", 200));
    }

    /**
     * Between them, these have priorities, selectors, shared ids, and outages of 30, 90 and 99 %.
     * In 347, one server takes every good message after an outage, and leaves the other two only poison.
     */
    @ParameterizedTest
    @ValueSource(longs = {47, 56, 64, 66, 99, 347})
    void everyMessageIsTriedInTimeListedAndMovedOnlyAsPromised(long seed) {
        GeneratedWorkload plain = GeneratedWorkload.withThreshold(seed);
        plain.play(plain.traffic::runFor);
        GeneratedWorkload profile = GeneratedWorkload.withProfile(seed);
        FlowPromises promises = new FlowPromises(profile);
        profile.play(promises::runFor);
        if (Boolean.getBoolean("flow.full")) {
            System.out.println(seed + ": " + profile + "\n  " + profile.traffic + "\n  " + plain.traffic);
        }

        assertThat(goodMoved(profile)).as("good messages moved: %s", profile).isLessThanOrEqualTo(goodMoved(plain));
        promises.finish();
        assertThat(promises.broken).as("%s", profile).isEmpty();
    }

    @ParameterizedTest
    @Tag("adapter")
    @MethodSource("seeds")
    void soItIsInFurtherWorkloads(long seed) {
        everyMessageIsTriedInTimeListedAndMovedOnlyAsPromised(seed);
    }

    /** Leaves out those that time out twice, to which the guide promises no third try. */
    private static long goodMoved(GeneratedWorkload workload) {
        return workload.traffic.inOrder.stream()
                .filter(sent -> sent.moved != null && !sent.fault.isPermanent() && sent.fault.times() != 2).count();
    }
}
