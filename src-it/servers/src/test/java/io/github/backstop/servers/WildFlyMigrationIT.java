// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.nio.file.Files;

class WildFlyMigrationIT extends MigrationContract {

    @Override
    void install(Site site) throws Exception {
        WildFly wildFly = new WildFly();
        server = wildFly.launch(site);
        wildFly.configure(site, site.write(dataSource("wildfly.cli", "xa-data-source .*") + "deploy backstop.rar\n"
                + Files.readString(site.directory().resolve(OUTPUT + "wildfly.cli"))
                + "deploy " + OUTPUT + "apps/shop.ear\n", "install.cli"));
    }
}
