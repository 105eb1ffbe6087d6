// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.port.failure.Cause;
import io.github.backstop.port.failure.Source;
import io.github.backstop.port.failure.Variant;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A row of the index. Rows are numbered in the order in which they were found, and no number is used twice.
 *
 * @param correlId      the MQMD's, which in a publication usually names its subscription
 * @param originAssumed whether neither a recorded failure nor a dead-letter header backs its origin
 * @param origins       without a resend target, those that the evidence leaves; empty if there is no evidence
 */
public record IndexedMessage(int number, String queueKey, Instant indexedAt, String fingerprint,
        String correlId, boolean hasTopic, FailedMessage message, boolean originAssumed, List<Source> origins) {

    /** A list shows the port of an assumed origin, but no job relies on it. */
    public boolean isKnownToBeOfAPort() {
        return !message.port().isEmpty() && !originAssumed;
    }

    String[] encode() {
        Cause cause = message.cause();
        Stream<Object> fields = Stream.of(queueKey, indexedAt.toEpochMilli(), fingerprint, correlId, hasTopic,
                message.id(), message.messageId(), message.correlationId(), message.queueManager(), message.queue(),
                message.deadLetter(), message.port(), message.origin(), message.resendTarget(),
                message.time().toEpochMilli(), message.length(),
                message.format(), cause.exceptionClass(), cause.frame(), cause.reasonCode(), cause.reason(),
                cause.advice(), cause.variant().sqlState(), cause.variant().errorCode(), cause.variant().pattern(),
                message.detail(), message.firstFailure().toEpochMilli(),
                message.expires().map(Instant::toString).orElse(""), originAssumed);
        return Stream.concat(fields, origins.stream().flatMap(source ->
                Stream.of(source.port(), source.name(), source.queue(), source.subscriber(), source.backout())))
                .map(Object::toString).toArray(String[]::new);
    }

    static IndexedMessage decode(int number, String[] fields) {
        Iterator<String> in = Arrays.asList(fields).iterator();
        return new IndexedMessage(number, in.next(), instant(in.next()), in.next(), in.next(),
                Boolean.parseBoolean(in.next()), new FailedMessage(in.next(),
                in.next(), in.next(), in.next(), in.next(), Boolean.parseBoolean(in.next()), in.next(), in.next(),
                in.next(), instant(in.next()), Integer.parseInt(in.next()), in.next(),
                new Cause(in.next(), in.next(), Integer.parseInt(in.next()), in.next(), in.next(),
                        new Variant(in.next(), in.next(), in.next())), in.next(), instant(in.next()),
                Optional.of(in.next()).filter(time -> !time.isEmpty()).map(Instant::parse)),
                Boolean.parseBoolean(in.next()), origins(in));
    }

    private static List<Source> origins(Iterator<String> in) {
        List<Source> origins = new ArrayList<>();
        while (in.hasNext()) {
            origins.add(new Source(in.next(), in.next(), in.next(), Boolean.parseBoolean(in.next()),
                    Source.Backout.valueOf(in.next())));
        }
        return origins;
    }

    private static Instant instant(String millis) {
        return Instant.ofEpochMilli(Long.parseLong(millis));
    }
}
