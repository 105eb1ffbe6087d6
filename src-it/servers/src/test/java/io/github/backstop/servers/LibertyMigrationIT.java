// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.FreePorts;

class LibertyMigrationIT extends MigrationContract {

    @Override
    void install(Site site) throws Exception {
        site.move(OUTPUT + "liberty-server.xml", Liberty.SERVER + "server.xml");
        site.move(OUTPUT + "liberty-jvm.options", Liberty.SERVER + "jvm.options");
        site.move(OUTPUT + "apps", Liberty.SERVER + "apps");
        site.move("drivers", Liberty.SERVER + "drivers");
        site.move("server.env", Liberty.SERVER + "server.env");
        site.move("backstop.rar", Liberty.SERVER + edition().nameOf("backstop.rar"));
        site.write("""
                <server>
                  <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="%d" httpsPort="-1"/>
                </server>
                """.formatted(FreePorts.one()), Liberty.SERVER + "configDropins/defaults/site.xml");
        server = new Liberty().launch(site);
    }
}
