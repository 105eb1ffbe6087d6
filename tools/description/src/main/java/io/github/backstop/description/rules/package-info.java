// SPDX-License-Identifier: Apache-2.0
/** Asks the adapter's own validation what it would refuse, without a server or a queue manager. */
package io.github.backstop.description.rules;
