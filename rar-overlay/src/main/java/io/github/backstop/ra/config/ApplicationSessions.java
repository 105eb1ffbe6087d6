// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

/** How many sessions an application may have open on one connection. */
public enum ApplicationSessions {
    /** Jakarta EE's: one. */
    STRICT,
    /** Traditional WebSphere's: several. */
    WEBSPHERE
}
