// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port;

import io.github.backstop.port.event.PortLog;
import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.policy.FailedDelivery;
import io.github.backstop.port.policy.RetryPolicy;
import io.github.backstop.port.requeue.RequeueRule;
import io.github.backstop.port.settings.PortSettings;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Tells of a failed delivery that the port goes on after. */
final class RetryLog {
    private RetryLog() { }

    static void write(PortLog log, String port, FailedDelivery failure, PortSettings settings,
                      OptionalInt threshold) {
        String next = next(failure, threshold);
        OptionalLong limit = RetryPolicy.of(settings).deliveriesBeforeStop();
        if (limit.isPresent()) {
            log.write(PortMessage.DELIVERY_FAILED, port, failure.deliveryCount(), failure.messageId(),
                    limit.getAsLong(), next + "; cause: " + failure.cause().line());
        } else {
            // it may fail for ever, and would fill the log
            log.debug(PortMessage.DELIVERY_FAILED, port, failure.deliveryCount(), failure.messageId(), "none",
                    next + "; cause: " + failure.cause().text());
        }
    }

    private static String next(FailedDelivery failure, OptionalInt threshold) {
        if (failure.rejection().isPresent()) {
            return "the bean rejected it, so it will be moved";
        } else if (threshold.isEmpty()) {
            return "it will be delivered again unless it has reached the provider's backout threshold";
        }
        return new RequeueRule(threshold.getAsInt(), "").isPoison(failure.deliveryCount())
                ? "the backout threshold of " + threshold.getAsInt() + " is reached, so it will be moved"
                : "it will be delivered again";
    }
}
