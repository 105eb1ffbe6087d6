// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

/** How the sessions of a connection factory take part in their caller's transaction. */
public enum TransactionLevel {
    NONE("NoTransaction"), LOCAL("LocalTransaction"), XA("XATransaction");

    private final String spelling;

    TransactionLevel(String spelling) {
        this.spelling = spelling;
    }

    /** Returns its name in Jakarta Connectors, which all three servers use. */
    @Override
    public String toString() {
        return spelling;
    }
}
