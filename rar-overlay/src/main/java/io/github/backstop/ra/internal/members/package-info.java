// SPDX-License-Identifier: Apache-2.0
/** Reads all members of a queue manager group through one port. Internal: it may change in any release. */
package io.github.backstop.ra.internal.members;
