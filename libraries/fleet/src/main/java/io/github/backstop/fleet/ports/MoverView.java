// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

/** Who moves a port's messages that fail too often, and what was moved. Texts are never null. */
public record MoverView(String engine, String engineReason, String consumer, long moved, long movedByOperators,
        String lastMovedMessageId, String lastMove) {
}
