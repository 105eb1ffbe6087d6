// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.load;

import io.github.backstop.bench.broker.Provider;
import jakarta.jms.ConnectionFactory;

/** The loads by name. */
public final class Loads {

    public static final String ONE_WAY = "one-way";
    public static final String INFLOW = "inflow";
    public static final String INFLOW_BEHIND_PORT = "inflow-behind-port";
    public static final String INFLOW_XA = "inflow-xa";
    public static final String INFLOW_XA_BEHIND_PORT = "inflow-xa-behind-port";

    private Loads() {
    }

    public static Load open(String name, Provider provider, Terms terms) throws Exception {
        ConnectionFactory factory = provider.client(terms.port(), terms.manner());
        return switch (name) {
            case ONE_WAY -> new OneWay(factory, terms);
            case INFLOW -> new Delivered(factory, terms, false, false);
            case INFLOW_BEHIND_PORT -> new Delivered(factory, terms, true, false);
            case INFLOW_XA -> new Delivered(factory, terms, false, true);
            case INFLOW_XA_BEHIND_PORT -> new Delivered(factory, terms, true, true);
            default -> throw new IllegalArgumentException("no load '" + name + "'");
        };
    }
}
