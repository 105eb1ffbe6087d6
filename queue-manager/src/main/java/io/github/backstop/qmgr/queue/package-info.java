// SPDX-License-Identifier: Apache-2.0
/** Queues, their definitions, and the order of their messages. */
package io.github.backstop.qmgr.queue;
