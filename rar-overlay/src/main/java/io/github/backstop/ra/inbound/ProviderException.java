// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.internal.LinkedCauses;
import io.github.backstop.port.internal.status.ConnectProblem;
import io.github.backstop.port.internal.status.Reason;
import io.github.backstop.port.settings.InvalidPropertyException;
import io.github.backstop.ra.mq.MqFailure;
import java.util.Optional;

/** What the client had to say, in one line: it becomes the reason that operators read. */
public final class ProviderException extends Exception implements ConnectProblem {
    private static final long serialVersionUID = 1L;

    private static final String IN_USE = "another consumer has the subscription, and this port tries to take it over; "
            + "if both need every publication, give each its own clientId";

    private final String detail;
    private final Throwable original;

    public ProviderException(String subject, Throwable thrown) {
        this(subject, thrown, Optional.empty());
    }

    /** @param advice comes first, and turns the client's words into details */
    public ProviderException(String subject, Throwable thrown, Optional<String> advice) {
        // no cause: its text is in the line, and its page-long messages are for nobody
        super(advice.map(line -> new Reason(line, subject + ": " + MqFailure.of(thrown).text()).text())
                .orElseGet(() -> subject + ": " + MqFailure.explain(thrown)));
        detail = MqFailure.explain(thrown);
        original = thrown;
    }

    /**
     * Returns the failure of a start, which the port retries.
     *
     * @throws InvalidPropertyException if that is among the causes, because no further attempt can succeed
     */
    public static ProviderException ofStart(String subject, Throwable thrown, Optional<String> advice) {
        for (Throwable cause : LinkedCauses.chain(thrown)) {
            if (cause instanceof InvalidPropertyException refused) {
                throw refused;
            }
        }
        return new ProviderException(subject, thrown, isInUse(thrown) ? Optional.of(IN_USE) : advice);
    }

    private static boolean isInUse(Throwable thrown) {
        return MqFailure.of(thrown).reason() == CMQC.MQRC_SUBSCRIPTION_IN_USE;
    }

    @Override
    public boolean isSubscriptionInUse() {
        return isInUse(original);
    }

    /** Returns what the client threw. */
    public Throwable original() {
        return original;
    }

    /** The client's words without their subject. */
    public String detail() {
        return detail;
    }

    /** Read as a sentence, so the class name would only be in the way. */
    @Override
    public String toString() {
        return getMessage();
    }
}
