// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

/** No failed message is in the group that {@code --group} names. */
final class UnknownGroupException extends Exception {
    private static final long serialVersionUID = 1L;

    UnknownGroupException(String group) {
        super("There is no failure group " + group + ", or its messages are gone. Nothing was done. "
                + "Run backstop failure-groups for the current ids. Add --fleet for the ports of other servers.");
    }
}
