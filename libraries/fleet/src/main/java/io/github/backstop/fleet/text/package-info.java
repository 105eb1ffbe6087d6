// SPDX-License-Identifier: Apache-2.0
/** Shortens the texts that a member stores and sends. */
package io.github.backstop.fleet.text;
