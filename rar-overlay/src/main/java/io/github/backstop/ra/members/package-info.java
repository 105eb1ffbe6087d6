// SPDX-License-Identifier: Apache-2.0
/** The queue managers of a group that one port reads, and what JMX shows of them. */
package io.github.backstop.ra.members;
