// SPDX-License-Identifier: Apache-2.0
/** Puts IBM's client into archives. */
package io.github.backstop.command.client;
