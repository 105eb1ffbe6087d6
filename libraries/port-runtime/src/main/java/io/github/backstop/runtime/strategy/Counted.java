// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.strategy;

import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.port.verdict.Evidence;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.Outcome;
import io.github.backstop.runtime.retry.PutBacks;
import java.time.Duration;
import java.util.Map;

/** WebSphere's way: every failure counts against its message, and the provider does the counting. */
final class Counted extends FailureStrategy {

    Counted(Parts parts) {
        super(parts);
    }

    /** The provider's count includes the failures that an earlier mode has excused. */
    @Override
    public int number(String id, Map<String, String> traits, int counted) {
        return states.hasId(id) && states.of(new MessageKey(id, Fingerprint.of(traits))).own()
                ? afterChangeOfMode(counted) : counted;
    }

    @Override
    public Blame hint(Throwable thrown, FailureCause reported) {
        return settings.poisonExceptions().isEmpty() ? Blame.MESSAGE : super.hint(thrown, reported);
    }

    @Override
    public Outcome failed(Failed failed) {
        MessageKey message = failed.suspect().message();
        if (states.of(message).own()) { // from now on the provider counts, and its count can reach the threshold
            forget(message);
        }
        return judge(failed, Evidence.NONE, Duration.ZERO, failed.failure().deliveryCount());
    }

    /** A put-back changes the order, so it is made only if a shutdown has taken the message to the threshold. */
    @Override
    public void interrupted(MessageKey message, DeliveryOutcome end, int providerCount, int number) {
        if (end == DeliveryOutcome.REFUSED_BY_GATE && canFetch() && policy.rule().isPoison(providerCount)) {
            record.putBacks().owe(message, PutBacks.Reason.SHUTDOWN, true);
        }
    }
}
