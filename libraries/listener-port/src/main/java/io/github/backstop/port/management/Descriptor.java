// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

/**
 * The fields of the MQMD that a message does not keep on a trash queue.
 *
 * @param expiry the tenths of a second that it has left; -1 for no limit
 */
public record Descriptor(int report, int expiry, int feedback) {
}
