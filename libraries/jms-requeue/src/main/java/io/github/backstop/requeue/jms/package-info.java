// SPDX-License-Identifier: Apache-2.0
/** Moves a message by sending a copy with JMS, for wrapped adapters and the interceptor. */
package io.github.backstop.requeue.jms;
