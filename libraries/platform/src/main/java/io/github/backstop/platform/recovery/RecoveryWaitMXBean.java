// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

/** Registered as {@code io.github.backstop.recovery:type=Wait,id=*} for as long as recovery waits for a resource. */
public interface RecoveryWaitMXBean {
    /** Returns what it waits for, and why. Other releases read the items by name. */
    AwaitedResource getAwaited();
}
