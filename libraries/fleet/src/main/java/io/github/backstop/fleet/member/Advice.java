// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.port.status.Fault;

/**
 * What an operator should do.
 *
 * @param code is stored with an alert and compared by other servers and releases, so it must outlast a new wording
 */
record Advice(String code, String text) {
    private static final String GIVEN = "remedy-";

    /**
     * Returns a remedy that the port has given. It has no counts or times, so its first step identifies it. Stored
     * alerts have the code, so reword a remedy only after its first semicolon.
     */
    static Advice given(String remedy) {
        return new Advice(GIVEN + Integer.toHexString(remedy.split(";", 2)[0].hashCode()), remedy);
    }

    /** Returns whether the code is that of a port's remedy alone, as for a lost connection. */
    static boolean isGiven(String code) {
        return code.startsWith(GIVEN) && !code.contains("+");
    }

    /** Returns the fault's remedy or, if none is known, where to look. */
    static Advice of(Fault fault, String whereToLook) {
        return given(fault.remedy().isEmpty() ? whereToLook : fault.remedy());
    }

    Advice and(String moreCode, String moreText) {
        return new Advice(code + "+" + moreCode, text + "; " + moreText);
    }

    Advice thenStart() {
        return and("start", "then start the port");
    }
}
