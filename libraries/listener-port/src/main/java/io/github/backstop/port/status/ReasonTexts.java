// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

/** Puts IBM MQ's reason codes into words. The adapter does that, because only IBM's client knows all their names. */
public interface ReasonTexts {

    /** For a port outside the adapter. */
    ReasonTexts NUMBERS = (caller, reason) -> new Fault("reason " + reason, "");

    /** Whose call has failed. */
    enum Caller { PORT, BEAN }

    Fault of(Caller caller, int reason);

    /** Returns {@link Fault#NONE} for the reason 0. */
    default Fault explain(String introduction, Caller caller, int reason) {
        if (reason == 0) {
            return Fault.NONE;
        }
        Fault words = of(caller, reason);
        return words.saying(introduction + words.problem());
    }
}
