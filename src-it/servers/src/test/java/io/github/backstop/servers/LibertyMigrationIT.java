// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

class LibertyMigrationIT extends MigrationContract {

    @Override
    void install(Site site) throws Exception {
        site.move(OUTPUT + "liberty-server.xml", Liberty.SERVER + "server.xml");
        site.move(OUTPUT + "apps", Liberty.SERVER + "apps");
        site.move("server.env", Liberty.SERVER + "server.env");
        site.move("backstop.rar", Liberty.SERVER + "backstop.rar");
        site.write("""
                <server>
                  <featureManager><feature>jdbc-4.3</feature></featureManager>
                  <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="%d" httpsPort="-1"/>
                  %s
                </server>
                """.formatted(FreePorts.one(), dataSource("server.xml", "(?s)<dataSource .*</dataSource>")),
                Liberty.SERVER + "configDropins/defaults/site.xml");
        server = new Liberty().launch(site);
    }
}
