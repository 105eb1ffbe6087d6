// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import io.github.backstop.common.privacy.Sentence;

/** An exception from opening a consumer that can tell the port more than its text. */
public interface ConnectProblem {

    /** Returns whether another consumer has the port's durable subscription. */
    boolean isSubscriptionInUse();

    Fault fault();

    /** Returns its message, with the provider's words in a field of their own. */
    Sentence sentence();
}
