// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.mqi;

import io.github.backstop.formats.ReasonCode;
import io.github.backstop.qmgr.Variant;
import io.github.backstop.qmgr.call.MqiException;
import io.github.backstop.qmgr.selector.Selector;
import java.util.Set;

/** Applies the {@link Variant}s that change what the selector of a queue handle means. */
final class SelectorVariants {

    private static final String ID = "JMSMessageID";

    private SelectorVariants() { }

    static Selector apply(Set<Variant> variants, Selector parsed) {
        Selector selector = parsed;
        for (Variant variant : variants.stream().sorted().toList()) {
            selector = switch (variant) {
                case DELIVERY_COUNT_FROM_ZERO -> selector.withSynonym("JMSXDeliveryCount", Selector.BACKOUT_COUNT);
                case SELECTOR_COUNT_AS_PUT -> selector.withValue(Selector.BACKOUT_COUNT, 0);
                case SELECTOR_ID_NEVER_EQUAL -> selector.withValue(ID, "");
                case SELECTOR_ID_IS_NULL -> selector.withValue(ID, null);
                case SELECTOR_REFUSES_COUNT -> refusing(variant, selector, Selector.BACKOUT_COUNT);
                case SELECTOR_REFUSES_ID_INEQUALITY -> refusing(variant, selector, ID, "<>");
                case KEEP_ENDED_BRANCHES, KEEP_COOPERATIVE_MARKS -> selector;
            };
        }
        return selector;
    }

    private static Selector refusing(Variant variant, Selector selector, String... words) {
        if (selector.contains(words)) {
            throw MqiException.because(ReasonCode.SELECTOR_SYNTAX_ERROR,
                    "the variant " + variant + " refuses " + String.join(" ", words));
        }
        return selector;
    }
}
