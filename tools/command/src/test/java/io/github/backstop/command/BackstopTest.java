// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackstopTest {

    @ParameterizedTest
    @ValueSource(strings = {"ports", "put", "explain", "doctor", "dlq", "migrate", "render", "overlay", "qmgr",
        "completion",
        "install-client"})
    @Tag("slow")
    void allCommandsShareTheirConventions(String command) {
        assertThat(CommandRun.of(command, "--help").out()).contains("backstop " + command);
        assertThat(CommandRun.of(command, "--version").out())
                .matches("Backstop \\d\\S+ \\(commit ([0-9a-f]{12}(-dirty)?|unknown)\\)\\R");
        assertThat(CommandRun.of(command, "--no-such-option").exitCode()).isEqualTo(2);
    }

    @Test
    void helpListsEveryCommandUnderATask() {
        assertThat(CommandRun.of("--help").out()).containsSubsequence("Start here:", "  qmgr ", "  put ", "  ports ",
                "  check ", "Watch and control ports:",
                "Find messages:", "  failed-messages ", "Set up and test:", "  migrate ", "Exit codes:")
                .doesNotContain("Other commands", "Commands:");
    }

    @Test
    void dlqSaysThatItsDeleteIsFinal() {
        assertThat(CommandRun.of("dlq", "delete", "--help").out()).contains("Delete messages permanently.");
    }

    @Test
    void completionKnowsCommandsAndOptions() {
        assertThat(CommandRun.of("completion").out()).contains("redrive-all", "--dry-run", "--scratch");
    }

    @Test
    void explainsWithoutAServer() {
        assertThat(CommandRun.of("explain", "maximumRetries=5", "BOTHRESH=3", "BOQNAME=BOQ").out())
                .contains("moved to BOQ after 3 deliveries (BOTHRESH). The port goes on.").contains("3 times");
        assertThat(new JSONObject(CommandRun.of("explain", "--json").out()).getJSONArray("steps").toList())
                .isNotEmpty();
        assertThat(CommandRun.of("explain", "maximumRetrys=5").exitCode()).isEqualTo(2);
    }

    @Test
    void putSendsAllMessagesOrNone() {
        try (EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QL(Q) MAXDEPTH(2)").start()) {
            CommandRun refused = CommandRun.on(mq, "put Q a b c");
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.err()).contains("2053");
            assertThat(mq.queue("Q").depth()).isZero();

            assertThat(CommandRun.on(mq, "put Q a @b").out().lines()).hasSize(2).allMatch(id -> id.startsWith("ID:"));
            assertThat(mq.queue("Q").depth()).isEqualTo(2);
        }
    }

    @Test
    void putPrintsNoIdOfZerosForAPublication() {
        try (EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1")
                .mqsc("DEFINE TOPIC(T) TOPICSTR('news')\nDEFINE QALIAS(NEWS) TARGET(T) TARGTYPE(TOPIC)").start()) {
            assertThat(CommandRun.on(mq, "put NEWS a").out()).startsWith("published").doesNotContain("ID:");
        }
    }
}
