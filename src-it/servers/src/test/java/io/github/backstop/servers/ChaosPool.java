// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.database.DatabaseProduct;

/**
 * The data source of a chaos run.
 *
 * @param recommended false puts the driver's own class in place of the wrapper on Payara, which must lose rows
 */
record ChaosPool(DatabaseProduct product, boolean recommended) {
    static ChaosPool of(DatabaseProduct product) {
        return new ChaosPool(product, true);
    }
}
