// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQMessage;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.testing.Waits;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import javax.management.MBeanServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reading the queues takes longer than a request waits, as it can through another server. */
@Tag("console")
class SlowQueuesTest extends Incident {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusedSelectionSucceedsWhenRepeatedAlthoughEveryPassIsTooSlow(boolean byId) throws Exception {
        stoppedPort("ORDERS");
        MQMessage order = Sender.text("order");
        sender.put("BOQ", order);
        Semaphore passes = new Semaphore(0);
        MBeanServer slow = (MBeanServer) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {MBeanServer.class}, (self, method, arguments) -> {
                    if (method.getName().equals("invoke") && arguments[1].equals("open")) {
                        Waits.hold(passes::tryAcquire);
                    }
                    try {
                        return method.invoke(MBEANS, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        String move = "/jobs/move?target=OTHER&dryRun=true&"
                + (byId ? "id=ID:" + HexFormat.of().formatHex(order.messageId).toUpperCase(Locale.ROOT) : "all=true");

        try (TestServer console = new TestServer(slow, journal, Files.createDirectory(directory.resolve("slow")))) {
            Http refused = console.send(Http.post("/api", move));
            assertThat(refused.status).isEqualTo(409);
            assertThat(refused.answered).containsEntry("X-Backstop-Outcome", "running");
            assertThat(refused.body.toString()).contains("still being read");
            passes.release();

            assertThat(console.send("POST " + move)).startsWith("200 ").contains("\"total\":1");
        } finally {
            passes.release(Short.MAX_VALUE);
        }
    }
}
