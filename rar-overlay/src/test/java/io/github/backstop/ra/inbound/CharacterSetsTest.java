// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQMessage;
import io.github.backstop.ra.server.TestBean;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends a message in each CCSID of the client's table and of the manual, whose list must be exact. */
@Tag("adapter")
class CharacterSetsTest extends MoverFixture {

    @ParameterizedTest
    @ValueSource(strings = {"MQSTR", ""})
    void theManualListsThoseThatAreMovedAsUnreadable(String format) throws Exception {
        Set<Integer> all = new TreeSet<>(ofTheClient());
        assertThat(all).contains(37, 819, 1208);
        all.addAll(ofTheManual());
        put("Q1", all.stream().map(ccsid -> Original.of(format, 273, ccsid, new byte[] {64, 64, 64, 64})
                .with(message -> message.messageId = new byte[24])).toArray(Original[]::new));

        site.start("port", TestBean.transacted("bean", (message, transaction) -> { }), spec -> { });

        await().until(() -> site.queue("Q1").isSettledAt(0));
        assertThat(on("BOQ")).extracting(message -> message.descriptor().codedCharSetId())
                .containsExactlyInAnyOrderElementsOf(ofTheManual());
    }

    private static List<Integer> ofTheClient() throws IOException {
        try (InputStream table = MQMessage.class.getResourceAsStream("/META-INF/ccsid_merged.map")) {
            return new String(table.readAllBytes(), StandardCharsets.US_ASCII).lines()
                    .flatMap(line -> Stream.of(line.split("\\|", -1)[2].split(",", -1)))
                    .map(Integer::valueOf).filter(ccsid -> ccsid > 0).toList();
        }
    }

    private static List<Integer> ofTheManual() throws IOException {
        return Files.readAllLines(Path.of("../docs/reference/existing-applications.md")).stream()
                .filter(line -> line.startsWith("* CCSIDs that"))
                .flatMap(line -> Pattern.compile("\\d{3,}").matcher(line).results())
                .map(number -> Integer.valueOf(number.group())).toList();
    }
}
