// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {

    @Test
    void namesThePortOnlyIfTheActionHasOne(@TempDir Path directory) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        Logger logger = Logger.getLogger("io.github.backstop");
        logger.addHandler(handler);
        try (Journal journal = Journal.inDirectory(directory, MBeanServerFactory.newMBeanServer())) {
            journal.audit(new OperatorAction("olga", "LP.ORDERS", "", "deleted", List.of("ID:01")));
            journal.audit(new OperatorAction("olga", "", "job", "delete ended as DONE", List.of()));
        } finally {
            logger.removeHandler(handler);
            handler.close();
        }

        assertThat(log.toString(Charset.defaultCharset())).contains(
                "BSTP0753I audit: olga: port LP.ORDERS: deleted: ID:01", "BSTP0753I audit: olga: delete ended as DONE");
    }
}
