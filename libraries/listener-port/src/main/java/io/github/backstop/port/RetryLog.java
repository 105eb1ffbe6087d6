// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port;

import io.github.backstop.port.event.PortLog;
import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.internal.poison.PoisonPolicy;
import io.github.backstop.port.internal.poison.Verdict;
import io.github.backstop.port.policy.FailedDelivery;
import io.github.backstop.port.policy.RetryPolicy;
import io.github.backstop.port.requeue.RequeueRule;
import io.github.backstop.port.settings.PortSettings;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Tells of a failed delivery that the port goes on after. */
final class RetryLog {
    private RetryLog() { }

    static void write(PortLog log, String port, FailedDelivery failure, Verdict verdict, PortSettings settings,
                      OptionalInt threshold) {
        String next = next(failure, verdict, threshold);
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

    private static String next(FailedDelivery failure, Verdict verdict, OptionalInt threshold) {
        if (failure.rejection().isPresent()) {
            return "the bean rejected it, so it will be moved";
        } else if (verdict instanceof Verdict.Pause) {
            return "this may be an outage, so the failure does not count";
        } else if (verdict instanceof Verdict.PutBack) {
            return "it will be put back at the end of its queue, so that other messages are tried first";
        } else if (verdict instanceof Verdict.Move move && move.failures() == 1) {
            return "it will be moved without a retry";
        } else if (threshold.isEmpty()) {
            return "it will be delivered again unless it has reached the provider's backout threshold";
        }
        return PoisonPolicy.moving(new RequeueRule(threshold.getAsInt(), ""))
                .beforeDelivery(failure.deliveryCount() + 1, Optional.empty()) instanceof Verdict.Move
                ? "the backout threshold of " + threshold.getAsInt() + " is reached, so it will be moved"
                : "it will be delivered again";
    }
}
