// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

/** What to do with one message. */
public record Transfer(Action action, String queue, String name, String target, String targetManager,
        boolean dryRun, String operator) {

    /** Takes the target as {@code QUEUE} or {@code QUEUE@QMGR}. */
    public static Transfer of(Action action, String queue, String name, String target, boolean dryRun,
            String operator) {
        String[] parts = target.split("@", 2);
        return new Transfer(action, queue, name, parts[0], parts.length == 1 ? "" : parts[1], dryRun, operator);
    }
}
