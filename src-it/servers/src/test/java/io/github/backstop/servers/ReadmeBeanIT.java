// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The README's bean, as it stands there, on the queue that its comment defines. */
@Tag("servers")
class ReadmeBeanIT {

    @Test
    void deploysOnPayaraAndGoesOnAfterAMove() throws IOException {
        String bean = Files.readString(Path.of("../../README.md")).split("```java\n", 2)[1].split("```", 2)[0];
        String queue = bean.lines().findFirst().orElseThrow().substring("//".length());
        try (ClientQueues queues = new ClientQueues("QM1", "DEFINE QLOCAL(ORDERS.BOQ)\n" + queue)) {
            Site site = Site.prepare("ReadmeBeanIT", "", queues.port(), List.of());
            Path source = site.write("import jakarta.ejb.*;\nimport jakarta.jms.*;\n" + bean, "bean/OrderBean.java");
            run("javac", "-proc:none", source.toString());
            run("jar", "cf", site.directory().resolve("readme.jar").toString(), "-C", source.getParent().toString(),
                    "OrderBean.class");

            try (ServerProcess server = PayaraMicro.launch(site,
                    site.guide("payara/first-port.asadmin", "readme.asadmin", "orders.jar", "readme.jar"))) {
                PayaraMicro.awaitStart(server);
                assertThat(server.output()).doesNotContain("MDB destination not specified");
                queues.send("ORDERS", List.of("one", "two"));

                await().untilAsserted(() -> assertThat(queues.texts("ORDERS.BOQ")).containsExactly("one", "two"));
            }
        }
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments)).as(tool).isZero();
    }
}
