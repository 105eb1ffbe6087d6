// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.AfterEach;

/** Begins with a new domain. */
class PayaraFirstWeekIT extends FirstWeekContract {
    private GuidePayara payara;

    @Override
    String server() {
        return "payara";
    }

    @Override
    void prepareTheServer() {
        payara = new GuidePayara(shop);
        payara.startANewDomain();
    }

    @AfterEach
    void endTheDomain() {
        if (payara != null) {
            payara.close();
        }
    }

    @Override
    String arguments() {
        return "payara";
    }

    @Override
    int httpPort() {
        return payara.httpPort();
    }

    /** An administrator's setting outlasts an installation that is killed while its applications are disabled. */
    @Override
    void afterTheWeek() throws Exception {
        assertThat(payara.environment()).doesNotContain(CheckedLogins.SECRET, Chat.HOOK);
        shop.set("LC_ALL", "C.UTF-8");
        String nodeId = payara.nodeId();
        payara.run("asadmin set " + GuidePayara.PORT + "otherProperties=recoveryInterval=17");
        shop.change(DescribedShop.FILE, "queueName: ORDERS\n",
                "queueName: ORDERS\n    outagePause: 3\n    description: 'a:b=ü'\n");
        shop.change(DescribedShop.FILE, "    name: shop", "    poolSize: 40\n    name: shop");
        shop.change(DescribedShop.FILE, "    userName:", "    applicationName: shop\n    userName:");
        try (ServerProcess killed = shop.freshShell("exec " + command("")).start().awaitOutput("Stopping the domain")) {
            killed.process().destroyForcibly();
            await().until(killed::hasEnded);
        }

        assertThat(install("")).contains("Keep port LP.ORDERS: the server has recoveryInterval: 17", "did not end");
        assertAllIsWell();
        assertThat(console().run("show LP.ORDERS")).containsPattern("recoveryInterval\\W+17")
                .containsPattern("outagePause\\W+3");
        assertThat(payara.domainXml()).contains("max-pool-size=\"40\"", "value=\"a:b=ü\"");
        assertThat(payara.nodeId()).isEqualTo(nodeId).matches("[0-9a-f]{16}");
    }
}
