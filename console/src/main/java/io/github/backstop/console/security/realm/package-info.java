// SPDX-License-Identifier: Apache-2.0
/** Looks users up by name in the stores behind Payara's realms. */
package io.github.backstop.console.security.realm;
