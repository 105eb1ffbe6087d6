// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

/** An exception from opening a consumer that can tell the port more than its text. */
public interface ConnectProblem {

    /** Returns whether another consumer has the port's durable subscription. */
    boolean isSubscriptionInUse();

    Fault fault();
}
