// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.process;

import io.github.backstop.bench.broker.Provider;
import io.github.backstop.bench.floor.Floors;
import io.github.backstop.bench.load.Load;
import io.github.backstop.bench.load.Loads;
import io.github.backstop.bench.load.Terms;

/** Opens a load on a broker, or the floor that the load is compared with. */
public final class LoadFactory {

    private LoadFactory() {
    }

    public static Load open(String name, Provider provider, Terms terms) throws Exception {
        return provider == Provider.FLOOR ? Floors.open(name, terms) : Loads.open(name, provider, terms);
    }
}
