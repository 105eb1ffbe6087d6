// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import io.github.backstop.common.LoginHistory;
import io.github.backstop.formats.ReasonCode;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.JMSSecurityRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The {@link LoginHistory} of a login that another provider's adapter sends, to an address that only it knows. */
public final class ProviderLogin {
    private static final String ADDRESS = "";
    /** With its other codes, IBM's client was logged in and lacked the authority for one queue or topic. */
    private static final Set<String> IBM_NOT_CONNECTED = Set.of("JMSWMQ2013", "JMSWMQ0018");
    /** A chain of causes can be a ring. */
    private static final int DEEPEST = 30;

    private final LoginHistory history = new LoginHistory(System::nanoTime, ProviderLogin::isRefusal);

    /**
     * See {@link LoginHistory#admit}.
     *
     * @throws JMSSecurityException during the pause
     */
    public LoginHistory.Turn admit(Duration patience) throws JMSSecurityException {
        return history.admit(ADDRESS, patience)
                .orElseThrow(() -> new JMSSecurityException("the provider " + LoginHistory.PAUSED));
    }

    public boolean wasRefused() {
        return history.hasRefusals(ADDRESS);
    }

    public void allowNext(String port) {
        history.allowNext(port);
    }

    /** Servers and adapters wrap the provider's exception, as a cause or as a linked exception. */
    private static boolean isRefusal(Throwable failure) {
        List<Throwable> causes = Stream.iterate(failure, Objects::nonNull, ProviderLogin::cause).limit(DEEPEST)
                .toList();
        List<String> ibmCodes = causes.stream().filter(JMSException.class::isInstance)
                .map(cause -> String.valueOf(((JMSException) cause).getErrorCode()))
                .filter(code -> code.startsWith("JMSWMQ")).toList();
        return causes.stream().anyMatch(ProviderLogin::isSecurityFailure)
                && (ibmCodes.isEmpty() || ibmCodes.stream().anyMatch(IBM_NOT_CONNECTED::contains));
    }

    /** An application, and so the interceptor, may not see the Connectors API. */
    private static boolean isSecurityFailure(Throwable cause) {
        return cause instanceof JMSSecurityRuntimeException
                || cause.getClass().getName().equals("jakarta.resource.spi.SecurityException")
                || PutReason.of(cause).equals(ReasonCode.NOT_AUTHORIZED);
    }

    private static Throwable cause(Throwable thrown) {
        return thrown.getCause() == null && thrown instanceof JMSException jms ? jms.getLinkedException()
                : thrown.getCause();
    }
}
