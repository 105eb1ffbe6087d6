// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.server.AdapterLog;
import java.util.Hashtable;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("client")
@Tag("slow")
class ZosLimitTest {

    @ParameterizedTest
    @CsvSource({"true, 300, true", "true, 255, false", "false, 300, false"})
    void aLimitAbove255IsWarnedOfOnZosOnly(boolean zos, int limit, boolean warned) throws MQException {
        AdapterLog log = new AdapterLog();
        try (EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").start()) {
            Hashtable<String, Object> address = new Hashtable<>(Map.of(CMQC.HOST_NAME_PROPERTY, "127.0.0.1",
                    CMQC.PORT_PROPERTY, queueManager.port(), CMQC.CHANNEL_PROPERTY, "SYSTEM.DEF.SVRCONN"));
            MQQueueManager connection = new MQQueueManager("QM1", address) {
                @Override
                public void inquire(int[] selectors, int[] numbers, byte[] text) throws MQException {
                    super.inquire(selectors, numbers, text);
                    if (selectors[0] == CMQC.MQIA_PLATFORM && zos) {
                        numbers[0] = CMQC.MQPL_ZOS; // the embedded queue manager always says UNIX
                    }
                }
            };

            new PlacesCheck(null, "zos", null).checkLimit(connection, "maximumRetries", limit);

            connection.disconnect();
            assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP0401W port zos: maximumRetries is "))
                    .hasSize(warned ? 1 : 0);
        } finally {
            log.close();
        }
    }
}
