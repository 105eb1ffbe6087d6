// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MicroFilesTest {
    @TempDir
    private Path directory;

    private Map<String, String> files(String description) throws IOException {
        return NativeFiles.of(new TestProject(directory).plan(TestProject.CONNECTION + """
                server:
                  properties:
                    shop.home: 'C:\\my "shop"'
                adapter:
                  channel: OWN
                ports:
                  ORDERS:
                    connectionFactoryLookup: jms/cf
                    queueName: ORDERS
                    description: %s
                console:
                  operatorPassword: ${OPERATOR_PASSWORD}
                """.formatted(description)));
    }

    @Test
    void microGetsTheObjectsOfPayaraServer() throws IOException {
        Map<String, String> files = files("new orders");

        assertThat(files.get("micro.asadmin")).containsSubsequence("--property 'channel=OWN' backstop\n",
                "deploy backstop.rar\n", "password=${ENV\\=MQ_PASSWORD}", "description=new orders", "' lp/ORDERS\n",
                "deploy --contextroot backstop backstop-console.war\n");
        assertThat(files.get("micro-preboot.asadmin")).contains("xa-servername=${ENV=XA_NAME}\n",
                "automatic-recovery=true\n", "timeout-in-seconds=120\n", "configuration.enabled=false\n");
        assertThat(files.get("micro.args")).containsSubsequence("RecoveryResynchTimeout=0\n",
                "\"-Dshop.home=C:\\\\my \\\"shop\\\"\"\n", "-jar payara-micro.jar\n");
    }

    @Test
    void aValueThatMicroWouldSplitStartsNoServer() throws IOException {
        Map<String, String> files = files("the team's orders");

        assertThat(files.get("micro.args").lines()).singleElement().asString().startsWith("# ").endsWith("lp/ORDERS");
        assertThat(files.get("payara.sh")).contains("lp/ORDERS");
    }
}
