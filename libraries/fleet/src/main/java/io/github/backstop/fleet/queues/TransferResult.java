// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

/** How a transfer ended, with the reason for a refusal. */
public record TransferResult(Status status, String reason) {
    public enum Status { DONE, GONE, REFUSED, CANCELLED }
}
