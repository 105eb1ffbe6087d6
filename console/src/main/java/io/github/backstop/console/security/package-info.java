// SPDX-License-Identifier: Apache-2.0
/** Logins, sessions and roles, and the checks that every request passes. */
package io.github.backstop.console.security;
