// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import java.net.URL;

/** One way to reach a queue manager. */
sealed interface Route {
    /** Names the far end, without any secret. */
    String address();

    /** Whether each connection draws its route anew, instead of taking the one that worked last. */
    default boolean isBalanced() {
        return false;
    }

    /** Shared memory on this host. */
    record Bindings() implements Route {
        @Override
        public String address() {
            return "bindings";
        }
    }

    /** A listener. */
    record Tcp(ConnectionName listener) implements Route {
        @Override
        public String address() {
            return listener.toString();
        }
    }

    /**
     * A client channel definition table, or one of its addresses.
     *
     * @param url       as configured
     * @param forClient the table that IBM's client is given
     * @param entry     the position of the address's entry
     */
    record Table(URL url, URL forClient, String address, int entry, boolean isBalanced) implements Route {
        /** The whole table, from which IBM's client picks an address. */
        Table(URL url) {
            this(url, url, name(url), 0, false);
        }

        boolean isWhole() {
            return address.equals(name(url));
        }

        private static String name(URL url) {
            return "table " + ConnectionProperties.CCDT_URL.show(url.toString());
        }
    }
}
