// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

/** The port cannot use a connection of its own. The message says why, to be read after "because". */
public final class NoOwnConnectionException extends Exception {
    private static final long serialVersionUID = 1L;

    /** What stands in the way. */
    public enum Kind {
        /** The settings rule it out. */
        SETTINGS,
        /** The queue manager has refused it. */
        REFUSED,
        /** The login was not sent, as it has been refused too often. */
        NOT_ATTEMPTED,
        /** The queue manager does not answer. */
        UNREACHABLE
    }

    private final Kind kind;

    public NoOwnConnectionException(String why) {
        this(Kind.SETTINGS, why, null);
    }

    NoOwnConnectionException(Kind kind, String why, Throwable cause) {
        super(why, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
