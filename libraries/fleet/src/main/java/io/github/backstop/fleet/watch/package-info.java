// SPDX-License-Identifier: Apache-2.0
/** Looks at the ports while nobody else does, and tells the webhook what it finds. */
package io.github.backstop.fleet.watch;
