// SPDX-License-Identifier: Apache-2.0
/** Internal: may change in any release. What a port and the console share, because either can run a redrive. */
package io.github.backstop.port.internal.redrive;
