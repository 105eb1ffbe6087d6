// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class LibertyCrashIT extends CrashContract {

    private static final String SERVER_XML = Liberty.SERVER + "server.xml";

    private final Liberty liberty = new Liberty();

    @Override
    ServerProcess installDistribution(Site site, Site distribution, int outPort) throws IOException {
        site.write(Distribution.read(distribution, "setup/liberty.xml")
                .replace("\"9080\"", "\"" + FreePorts.one() + "\"")
                .replace("</server>", "<jmsConnectionFactory jndiName='jms/shipping'>"
                        + toSecondQueueManager(outPort) + "</server>"), SERVER_XML);
        site.write("BACKSTOP_HOME=" + distribution.directory() + "\nOPERATOR_PASSWORD=unused\n",
                Liberty.SERVER + "server.env");
        return liberty.launch(site);
    }

    @Override
    ServerProcess restart(Site site) {
        return liberty.launch(site);
    }

    @Test
    void recoversWithTheGuide() throws Exception {
        recoverGuide((site, outPort) -> liberty.start(site, "<properties.backstop/>\n  </jmsConnectionFactory>",
                toSecondQueueManager(outPort)));
    }

    @Test
    void recoversWithTheOrderExample() throws Exception {
        recoverOrderExample(orders -> {
            orders.site().write(orders.setup("server.xml"), SERVER_XML);
            return liberty.launch(orders.site());
        });
    }

    private static String toSecondQueueManager(int port) {
        return "<properties.backstop port='%d' queueManager='QM2'/></jmsConnectionFactory>".formatted(port);
    }
}
