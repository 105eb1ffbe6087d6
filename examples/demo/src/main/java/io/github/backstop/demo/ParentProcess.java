// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo;

/** The Maven that has started the demo. A signal that is sent to Maven alone does not reach this process. */
final class ParentProcess {

    private ParentProcess() { }

    /** The JDK notices the end within five seconds. Nobody is left to read the exit code. */
    @SuppressWarnings("FutureReturnValueIgnored") // halt neither returns nor throws
    static void haltWhenItEnds() {
        ProcessHandle.current().parent()
                .ifPresent(parent -> parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));
    }
}
