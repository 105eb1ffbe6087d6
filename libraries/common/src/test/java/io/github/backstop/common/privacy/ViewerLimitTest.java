// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ViewerLimitTest {
    @Test
    void aTraceKeepsItsClassesCodesAndFrames() {
        assertThat(ViewerLimit.classesAndFrames("a.Outer\n\tat a.B.c(B.java:1)\nCaused by: a.Root: secret\nmore at home"
                + "\n\t[SQL state 23505]\n\tat a.D.<init>(D.java:2)\nCaused by: a.Last: secret"))
                .isEqualTo("a.Outer\n\tat a.B.c(B.java:1)\nCaused by: a.Root: (text hidden)\n\t[SQL state 23505]"
                        + "\n\tat a.D.<init>(D.java:2)\nCaused by: a.Last");
    }

    @Test
    void soDoesAReasonOfMq() {
        assertThat(ViewerLimit.classesAndFrames("com.ibm.mq.MQException: MQRC_Q_FULL 2053: secret at a.B.c(B.java:1)"))
                .isEqualTo("com.ibm.mq.MQException: (text hidden) MQRC_Q_FULL 2053 at a.B.c(B.java:1)");
    }

    /** A short cause is one link of a chain, and an exception's text can look like a chain. */
    @Test
    void whateverFollowsAClassIsHiddenEvenWithoutAColon() {
        assertThat(ViewerLimit.classesAndFrames("shop.Order; for secret")).isEqualTo("shop.Order: (text hidden)");
        assertThat(ViewerLimit.classesAndFrames("shop.Order at a.B.c(B.java:1)")).doesNotContain("hidden");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopped; cause: NoStock: secret",
        "failed with shop.NoStock: secret; wrapped in a.B: secret",
        "cause: rejected by the bean: secret", "was rejected by its bean: secret", "ACME.Util.ParseException: secret",
        "the bean asked for it, on message ID:a-1:1:1: secret", "the last cause was: NoStock: secret",
        "shop.Größe: secret", "a.B: refused; caused by secret.name@example.com",
        "  MQRFH2.usr.backstop_message: secret\n  body: 0 bytes"})
    void aSentenceLosesTheExceptionsText(String text) {
        assertThat(ViewerLimit.sentence(text)).contains("(text hidden)").doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BSTP0012W port LP.ORDERS: stopped by an operator", "  MQRFH2.usr.OrderId: 7"})
    void otherSentencesStay(String text) {
        assertThat(ViewerLimit.sentence(text)).isEqualTo(text);
    }
}
