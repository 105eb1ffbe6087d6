// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.realm;

/** A realm's directory, database or key file cannot be read now. That says nothing about the user. */
public final class RealmUnavailableException extends Exception {

    private static final long serialVersionUID = 1L;

    RealmUnavailableException(String why) {
        super(why);
    }

    RealmUnavailableException(Throwable cause) {
        super(cause.toString(), cause);
    }
}
