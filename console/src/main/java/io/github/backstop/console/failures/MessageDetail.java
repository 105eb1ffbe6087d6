// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

/** A failed message and what is in it. */
public record MessageDetail(FailedMessage message, MessageContent content) {
}
