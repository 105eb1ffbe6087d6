// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.nio.file.Files;
import org.apache.commons.io.FileUtils;

class WildFlyMigrationIT extends MigrationContract {

    @Override
    void install(Site site) throws Exception {
        // the driver modules of an earlier run are in the shared installation
        FileUtils.deleteDirectory(WildFly.home(site).resolve("modules/migrated").toFile());
        WildFly wildFly = new WildFly();
        server = wildFly.launch(site);
        wildFly.configure(site, site.write("deploy backstop.rar\n"
                + Files.readString(site.directory().resolve(OUTPUT + "wildfly.cli"))
                + "deploy " + OUTPUT + "apps/shop.ear\n", "install.cli"));
    }
}
