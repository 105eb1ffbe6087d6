// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.port.internal.cause.Cause;
import io.github.backstop.port.internal.cause.Variant;
import java.time.Instant;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;

/** A row of the index. Rows are numbered in the order in which they were found, and no number is used twice. */
public record IndexedMessage(int number, String queueKey, Instant indexedAt, String fingerprint,
        FailedMessage message) {

    String[] encode() {
        Cause cause = message.cause();
        return Stream.<Object>of(queueKey, indexedAt.toEpochMilli(), fingerprint, message.id(), message.messageId(),
                message.correlationId(), message.queueManager(), message.queue(), message.deadLetter(), message.port(),
                message.origin(), message.resendTarget(), message.time().toEpochMilli(), message.length(),
                message.format(), cause.exceptionClass(), cause.frame(), cause.reasonCode(), cause.reason(),
                cause.advice(), cause.variant().sqlState(), cause.variant().errorCode(), cause.variant().pattern(),
                message.detail(), message.firstFailure().toEpochMilli(),
                message.expires().map(Instant::toString).orElse("")).map(Object::toString).toArray(String[]::new);
    }

    static IndexedMessage decode(int number, String[] fields) {
        Iterator<String> in = Arrays.asList(fields).iterator();
        return new IndexedMessage(number, in.next(), instant(in.next()), in.next(), new FailedMessage(in.next(),
                in.next(), in.next(), in.next(), in.next(), Boolean.parseBoolean(in.next()), in.next(), in.next(),
                in.next(), instant(in.next()), Integer.parseInt(in.next()), in.next(),
                new Cause(in.next(), in.next(), Integer.parseInt(in.next()), in.next(), in.next(),
                        new Variant(in.next(), in.next(), in.next())), in.next(), instant(in.next()),
                Optional.of(in.next()).filter(time -> !time.isEmpty()).map(Instant::parse)));
    }

    private static Instant instant(String millis) {
        return Instant.ofEpochMilli(Long.parseLong(millis));
    }
}
