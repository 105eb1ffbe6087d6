// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.status.Fault;
import io.github.backstop.port.status.ReasonTexts.Caller;
import io.github.backstop.ra.mq.ReasonAdvice;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RemedyCodesTest {
    /** 0.14.0 stored the hash of the words before a remedy's first semicolon with an alert. */
    @Test
    void eachReasonKeepsTheCodeOfStoredAlerts() {
        Stream<Fault> faults = IntStream.rangeClosed(2001, 2600).boxed().flatMap(reason -> Stream.of(
                ReasonAdvice.of(Caller.BEAN, reason), ReasonAdvice.of(Caller.PORT, reason),
                ReasonAdvice.ofMove(reason, "backout queue BOQ"), ReasonAdvice.ofInput(reason, "IN"),
                ReasonAdvice.ofSubscription(reason, "prices")));

        assertThat(faults.filter(fault -> !fault.remedy().isEmpty())).isNotEmpty().allSatisfy(fault -> assertThat(
                fault.code()).isEqualTo(Integer.toHexString(fault.remedy().split(";")[0].hashCode())));
    }
}
