// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.privacy.Privacy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequeueMessageTest {

    @Test
    void aProvidersExceptionIsMasked(@TempDir Path directory) throws IOException {
        Logger logger = Logger.getLogger("io.github.backstop.requeue");
        List<String> lines = new ArrayList<>();
        Path rules = Files.writeString(directory.resolve("rules"), "mask field pin");
        System.setProperty(Privacy.PROPERTY, rules.toString());
        logger.setFilter(entry -> !lines.add(entry.getMessage()));
        try {
            RequeueMessage.PROPERTY_NOT_COPIED.log("port A", "pin", "ID:1", new IllegalArgumentException("pin=4711"));
        } finally {
            logger.setFilter(null);
            System.clearProperty(Privacy.PROPERTY);
        }

        assertThat(lines).singleElement().asString().contains("IllegalArgumentException: pin=****. ");
    }
}
