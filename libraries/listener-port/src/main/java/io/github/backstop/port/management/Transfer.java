// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

/** What to do with one message. A dry run finds it and opens the target. */
public record Transfer(Action action, String queue, String name, String target, String targetManager,
        boolean dryRun, String operator) {

    /** A resend removes the dead-letter header; a move keeps it. */
    public enum Action { RESEND, MOVE, DELETE }

    /** Takes the target as {@code QUEUE} or {@code QUEUE@QMGR}. */
    public static Transfer of(Action action, String queue, String name, String target, boolean dryRun,
            String operator) {
        String[] parts = target.split("@", 2);
        return new Transfer(action, queue, name, parts[0], parts.length == 1 ? "" : parts[1], dryRun, operator);
    }
}
