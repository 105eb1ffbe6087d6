// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalProblemsTest {

    @Test
    void eachReasonOfAnOutageIsLoggedOnce(@TempDir Path directory) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        Logger logger = Logger.getLogger("io.github.backstop");
        logger.addHandler(handler);
        try (TestConsole console = new TestConsole("one", new H2Store(directory, false), directory)) {
            console.store.down.set(true);
            console.deploy();
            for (String reason : List.of("not in JNDI", "timeout after 5001 ms", "not in JNDI", "timeout after 7 ms")) {
                console.store.refusal = reason;
                await().until(() -> !console.journal.flush() && console.journal.status().toString().contains(reason));
            }
        } finally {
            logger.removeHandler(handler);
            handler.close();
        }

        assertThat(log.toString(Charset.defaultCharset()).lines()).filteredOn(line -> line.contains("BSTP0751W"))
                .asString().containsOnlyOnce("not in JNDI").containsOnlyOnce("timeout after");
    }

    /** On a heap that stays full, even describing the first error fails. */
    private static final class StillFull extends OutOfMemoryError {
        @Override
        public String getMessage() {
            throw new OutOfMemoryError();
        }
    }

    @Test
    void theWriterReportsAnErrorAndOutlivesIt(@TempDir Path directory) {
        try (TestConsole console = new TestConsole("one", new H2Store(directory, false), directory).deploy()) {
            for (Error error : List.of(new StillFull(), new OutOfMemoryError(), new NoClassDefFoundError("Driver"))) {
                console.store.error = error;
                console.ports.event("LP.ORDERS", "BSTP0001I", error.getClass().getSimpleName());
                await().until(() -> !console.journal.flush() && !console.journal.status().available());

                console.store.error = null;
                assertThat(console.texts()).containsOnlyOnce(error.getClass().getSimpleName());
                assertThat(console.journal.status().available()).isTrue();
            }
        }
    }
}
