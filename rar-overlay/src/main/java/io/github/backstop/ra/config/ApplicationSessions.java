// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

/** The rules that a connection factory applies to an application's sessions. */
public enum ApplicationSessions {
    /** Jakarta EE's: one session for each connection, and no local transactions. */
    STRICT,
    /** Traditional WebSphere's: several sessions, which may have local transactions outside a global one. */
    WEBSPHERE
}
