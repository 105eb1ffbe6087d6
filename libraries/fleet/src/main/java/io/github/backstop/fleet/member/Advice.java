// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.port.explain.Remedy;
import io.github.backstop.port.status.Fault;

/**
 * What an operator should do.
 *
 * @param code is stored with an alert and compared by other servers and releases, so it must outlast a new wording
 */
record Advice(String code, Remedy fix) {
    private static final String GIVEN = "remedy-";

    Advice(String code, String text) {
        this(code, Remedy.of(text));
    }

    /** Returns the remedy that a port has given. */
    static Advice given(Fault fault) {
        return new Advice(GIVEN + fault.code(), fault.fix());
    }

    /** Returns whether the code is that of a port's remedy alone, as for a lost connection. */
    static boolean isGiven(String code) {
        return code.startsWith(GIVEN) && !code.contains("+");
    }

    /** Returns the fault's remedy or, if none is known, where to look. */
    static Advice of(Fault fault, Remedy whereToLook) {
        return given(fault.remedy().isEmpty() ? new Fault("", whereToLook) : fault);
    }

    String text() {
        return fix.line();
    }

    Advice and(String moreCode, String moreText) {
        return new Advice(code + "+" + moreCode, fix.then(Remedy.of(moreText)));
    }

    Advice thenStart() {
        return and("start", "then start the port");
    }
}
