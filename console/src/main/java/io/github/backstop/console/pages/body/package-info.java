// SPDX-License-Identifier: Apache-2.0
/** Lays out a message's body for reading and editing. */
package io.github.backstop.console.pages.body;
