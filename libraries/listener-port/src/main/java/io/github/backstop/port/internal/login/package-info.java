// SPDX-License-Identifier: Apache-2.0
/** Internal: may change in any release. The limit on refused logins, for every provider. */
package io.github.backstop.port.internal.login;
