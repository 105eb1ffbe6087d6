// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.server;

/** What a change stops for a while, from the least to the most. */
public enum Interruption {
    NOTHING,
    /** The changed port. The driver only stores its values, and the console's Apply puts them in force. */
    PORT,
    /** The changed application, or those that use the changed object. */
    APPLICATION,
    ALL_PORTS,
    RESTART
}
