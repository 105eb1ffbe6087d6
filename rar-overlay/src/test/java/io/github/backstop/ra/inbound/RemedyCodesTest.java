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
    /** What 0.14.0 stored with its alerts for these reasons. */
    private static final String[] RELEASED = {
            "1dfd1ef8", "259ca4b6", "2cdbae0", "2ef79238", "3cb10405", "3e7d476c", "41f8647f", "47b5a677",
            "52817679", "5cd5746a", "65d3cfb2", "6948e66e", "6db11247", "728fb599", "763a35b9", "8c147a4",
            "9e43978c", "9ed01b35", "a423a7e8", "a6c43e6b", "b9f89e42", "be4ef318", "bf8a11eb", "c6dd405e",
            "d29c972c"};

    @Test
    void eachReasonKeepsTheCodeOfStoredAlerts() {
        Stream<Fault> faults = IntStream.rangeClosed(2001, 2600).boxed().flatMap(reason -> Stream.of(
                ReasonAdvice.of(Caller.BEAN, reason), ReasonAdvice.of(Caller.PORT, reason),
                ReasonAdvice.ofMove(reason, "backout queue BOQ"), ReasonAdvice.ofInput(reason, "IN"),
                ReasonAdvice.ofSubscription(reason, "prices")));

        assertThat(faults.filter(fault -> !fault.remedy().isEmpty()).map(Fault::code)).containsOnly(RELEASED);
    }
}
