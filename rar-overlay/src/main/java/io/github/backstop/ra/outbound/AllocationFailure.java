// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.resource.ResourceException;

/** Turns a server's refusal to allocate a connection into the exception that JMS specifies. */
final class AllocationFailure {
    /** A chain of causes can be a ring. */
    private static final int MAX_DEPTH = 30;

    private AllocationFailure() { }

    static JMSException of(ResourceException refusal) {
        String text = "no connection: " + refusal.getMessage();
        String code = null;
        boolean security = false;
        boolean clientId = false;
        Throwable cause = refusal;
        for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++, cause = cause.getCause()) {
            // Liberty drops the adapter's exception and keeps only its cause
            security |= cause instanceof jakarta.resource.spi.SecurityException
                    || cause instanceof JMSSecurityException;
            clientId |= cause instanceof InvalidClientIDException;
            if (code == null && cause instanceof JMSException client) {
                code = client.getErrorCode();
            }
            // some servers wrap the adapter's explanation in a general message of their own
            if (cause instanceof ResourceException && cause.getMessage() != null
                    && !text.contains(cause.getMessage())) {
                text += ": " + cause.getMessage();
            }
        }
        JMSException failure;
        if (security) {
            failure = new JMSSecurityException(text, code);
        } else {
            failure = clientId ? new InvalidClientIDException(text, code) : new JMSException(text, code);
        }
        failure.setLinkedException(refusal);
        failure.initCause(refusal);
        return failure;
    }
}
