// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

class LibertyJavaxMigrationIT extends LibertyMigrationIT {
    @Override
    Edition edition() {
        return Edition.JAVAX;
    }
}
