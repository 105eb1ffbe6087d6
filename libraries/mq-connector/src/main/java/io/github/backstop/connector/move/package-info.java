// SPDX-License-Identifier: Apache-2.0
/** Identifies one message on IBM MQ and moves it. Shared by the adapter and the dead-letter tools. */
package io.github.backstop.connector.move;
