// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.PoisonPolicy;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.port.verdict.RequeueRule;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Short ways to make the values that the deciding code takes. */
final class Examples {

    static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private Examples() { }

    static MessageKey key(String id) {
        return new MessageKey(id, Fingerprint.NONE);
    }

    static Suspect suspect(String id, Blame hint) {
        return suspect(id, hint, "shop.Failure", 1);
    }

    static Suspect suspect(String id, Blame hint, String exceptionClass, long serial) {
        return new Suspect(key(id), hint, exceptionClass, 1, serial, NOON);
    }

    /** Of a port whose messages wait alone for five minutes. */
    static FailureRecord timedRecord(LongSupplier millis) {
        FailureRecord record = new FailureRecord(millis, () -> NOON, () -> { }, new FailureRecord().crashes(),
                new FailureRecord().waits());
        record.judgeBy(timing(0));
        return record;
    }

    /** The delivery with that number fails. */
    static Retry fail(FailureRecord record, String id, int number, long tookMillis) {
        return record.states().failed(new Suspect(key(id), Blame.UNKNOWN, "shop.Failure", number, 1, NOON), "failed",
                tookMillis, true);
    }

    /** Outage detection without retryFor. */
    static PoisonPolicy counting(int threshold, int maximumRetries) {
        return policy(threshold, "outageDetection=true maximumRetries=" + maximumRetries);
    }

    static PoisonPolicy timing(int threshold) {
        return policy(threshold, "retryFor=300 keepOrder=false outagePause=5");
    }

    static PoisonPolicy policy(int threshold, String settings) {
        PortSettings.Builder values = PortSettings.builder();
        Stream.of(settings.split(" ")).map(pair -> pair.split("="))
                .forEach(pair -> values.set(pair[0], pair[1], SettingSource.ADMIN_OBJECT));
        return PoisonPolicy.of(new PortMode(values.build(), PortMode.Access.ANY,
                Optional.of(new RequeueRule(threshold, ""))));
    }
}
