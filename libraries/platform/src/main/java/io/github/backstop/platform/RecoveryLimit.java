// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

/** Why a server may stop waiting for its recovery, and begin transactions that this recovery would spoil. */
public enum RecoveryLimit {
    NONE,
    /** The JVM's arguments lack {@link #OPTION}, or give another value. */
    OPTION_MISSING,
    /** They have it, but Payara has read another value. */
    OPTION_OVERRIDDEN,
    /** GlassFish always has a limit. */
    OPTION_UNKNOWN;

    static final String PROPERTY = "fish.payara.jts.RecoveryResynchTimeout";
    public static final String OPTION = "-D" + PROPERTY + "=0";
}
