// SPDX-License-Identifier: Apache-2.0
/** What JMX shows of the queue managers that one port reads. */
package io.github.backstop.ra.members;
