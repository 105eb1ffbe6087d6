// SPDX-License-Identifier: Apache-2.0
/** Puts IBM's client into archives. Internal to Backstop; may change in any release. */
package io.github.backstop.command.client;
