// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

/** How a transfer ended, with the reason for a refusal. */
public record TransferResult(Status status, String reason) {
    /** Only DONE changes a queue. */
    public enum Status { DONE, GONE, REFUSED, CANCELLED }
}
