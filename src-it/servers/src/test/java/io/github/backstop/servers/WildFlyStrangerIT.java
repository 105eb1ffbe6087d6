// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

class WildFlyStrangerIT extends StrangerContract {

    @Override
    int install() {
        WildFly wildFly = new WildFly();
        server = wildFly.launch(site, publicRoots().toArray(String[]::new));
        String factories = eachWay((way, properties) -> """
                ./connection-definitions=%1$s:add(jndi-name=java:/jms/%1$s, no-recovery=true, \
                    class-name=io.github.backstop.ra.outbound.BackstopManagedConnectionFactory)
                """.formatted(way) + ProbeResource.format(properties,
                "./connection-definitions=" + way + "/config-properties=%s:add(value=\"%s\")", "\n"));
        // The deployment with a cipher alone need not succeed.
        String modules = eachWay((way, properties) -> "try\ndeploy " + way + ".jar\ncatch\necho refused\nend-try");
        wildFly.configure(site, site.write("""
                /subsystem=ejb3:write-attribute(name=default-resource-adapter-name, value=backstop.rar)
                cd /subsystem=resource-adapters
                ./resource-adapter=backstop:add(archive=backstop.rar, transaction-support=XATransaction)
                cd resource-adapter=backstop
                %s
                cd /
                deploy backstop.rar
                %s
                deploy connect.war
                """.formatted(factories, modules), "commands.cli"));
        return wildFly.httpPort();
    }
}
