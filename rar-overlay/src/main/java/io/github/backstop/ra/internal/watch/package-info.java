// SPDX-License-Identifier: Apache-2.0
/** What the queue watch shares with its probes. */
package io.github.backstop.ra.internal.watch;
