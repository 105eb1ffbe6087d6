// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

/** A resend removes the dead-letter header; a move keeps it. A redrive goes by it. The last three have no request. */
public enum Action { RESEND, MOVE, DELETE, REDRIVE, UNDO, EDIT }
