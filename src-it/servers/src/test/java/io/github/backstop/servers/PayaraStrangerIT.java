// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.nio.file.Path;

/** Payara sets javax.net.ssl.trustStore by itself, to its domain's copy of the public roots. */
class PayaraStrangerIT extends StrangerContract {

    @Override
    int install() throws Exception {
        Path domains = site.copy(Site.server("payara").resolve("glassfish/domains"), "domains");
        Path roots = domains.resolve("domain1/config/cacerts.p12");
        stranger.addAuthority(roots, roots);
        Payara payara = new Payara();
        server = payara.launch(site, Site.server("payara").resolve("bin/asadmin"), domains);
        // The last command must succeed, and the deployment with a cipher alone need not.
        payara.multimode(site, site.write("deploy backstop.rar\n" + eachWay((way, properties) -> """
                create-connector-connection-pool --raname backstop --connectiondefinition \
                jakarta.jms.ConnectionFactory --property '%2$s' %1$s
                create-connector-resource --poolname %1$s jms/%1$s
                deploy %1$s.jar""".formatted(way, ProbeResource.format(properties, "%s=\"%s\"", ":")))
                + "deploy connect.war\n", "commands.asadmin"));
        return payara.httpPort();
    }
}
