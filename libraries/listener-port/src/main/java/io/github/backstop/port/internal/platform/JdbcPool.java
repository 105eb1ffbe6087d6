// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.platform;

import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A data source in a server's configuration.
 *
 * @param socketTimeout whether a property or the URL sets one above 0
 */
public record JdbcPool(String name, String className, Enlistment enlistment, boolean socketTimeout) {

    private static final Pattern IN_URL = Pattern.compile("[?&]socketTimeout=0*[1-9]");

    /** How a data source takes part in a delivery's transaction. */
    public enum Enlistment { XA, XA_WITHOUT_RECOVERY, LOCAL, NONE, UNKNOWN }

    /** Takes a way to read a property in any case, which gives an empty string for one that is not set. */
    static JdbcPool of(String name, String className, Enlistment enlistment, Function<String, String> property) {
        return new JdbcPool(name, className, enlistment, property.apply("socketTimeout").strip().matches("0*[1-9]\\d*")
                || IN_URL.matcher(property.apply("url")).find());
    }
}
