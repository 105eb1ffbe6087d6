// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.config;

/** A set of defaults for a port. */
public enum Profile {
    /** WebSphere's defaults. */
    NONE,
    /** The port retries for a time, pauses in an outage and reconnects for ever. */
    PRODUCTION
}
