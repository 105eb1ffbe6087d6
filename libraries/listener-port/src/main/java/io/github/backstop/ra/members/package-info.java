// SPDX-License-Identifier: Apache-2.0
/** What JMX shows of a group's queue managers. The adapter implements it, and the console calls it. */
package io.github.backstop.ra.members;
