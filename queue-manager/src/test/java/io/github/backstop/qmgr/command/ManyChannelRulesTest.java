// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.qmgr.pubsub.TopicCatalog;
import io.github.backstop.qmgr.queue.ObjectCatalog;
import io.github.backstop.qmgr.queue.QueueEnvironment;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The work for one SET CHLAUTH does not grow with the rules of other channels. */
class ManyChannelRulesTest {

    private final Commands commands = new Commands(new ObjectCatalog(new QueueEnvironment(Clock.systemUTC(), null,
            new AtomicLong()::incrementAndGet, () -> 5000)), new TopicCatalog(Clock.systemUTC()));
    private final Mqsc mqsc = new Mqsc(commands);
    private final Records rules = commands.records(View.CHLAUTH);
    /** The number of rules in each write, as a store sees them. */
    private final List<Integer> written = new ArrayList<>();

    @BeforeEach
    void follow() {
        rules.follow(all -> written.add(all.size()));
        written.clear();
    }

    private static String script(int count) {
        return IntStream.range(0, count).mapToObj(i -> "SET CHLAUTH(C" + i + ") TYPE(BLOCKUSER) USERLIST('a')\n")
                .collect(Collectors.joining());
    }

    private static Map<String, String> rule(String channel) {
        return Map.of("CHLAUTH", channel, "TYPE", "ADDRESSMAP", "ADDRESS", "192.0.2.1-9", "USERSRC", "NOACCESS");
    }

    @Test
    void aScriptWritesItsRulesOnce() {
        mqsc.run(script(100));
        mqsc.run("DISPLAY CHLAUTH(C1)");

        assertThat(written).containsExactly(100);
    }

    @Test
    void aScriptThatFailsWritesTheRulesThatItHasSet() {
        assertThatThrownBy(() -> mqsc.run(script(3) + "ALTER QLOCAL(MISSING)")).isInstanceOf(MqscException.class);

        assertThat(written).containsExactly(3);
    }

    @Test
    void aCommandBesideAScriptIsWrittenAtOnce() {
        mqsc.asScript(() -> {
            CompletableFuture.runAsync(() -> rules.set(rule("OTHER"))).join();
            assertThat(written).containsExactly(1);
        });
    }

    @Test
    void aCommandSeesOnlyTheRulesOfItsProfileAndType() {
        List<Integer> seen = new ArrayList<>();
        Records records = new Records(List.of("CHLAUTH", "TYPE", "ADDRESS"), (group, key, values) -> {
            seen.add(group.size());
            new ChannelRecordChange().apply(group, key, values);
        }, RecordRows::ofChannelRule);

        IntStream.range(0, 100).forEach(i -> records.set(rule("C" + i)));

        assertThat(records.all()).hasSize(100).isSameAs(records.all());
        assertThat(seen).containsOnly(0);
    }

    @Test
    void aReplacedRuleBecomesTheNewestAndAnExtendedOneKeepsItsPlace() {
        mqsc.run(script(4) + """
                SET CHLAUTH(C0) TYPE(BLOCKUSER) USERLIST('b') ACTION(REPLACE)
                SET CHLAUTH(C1) TYPE(BLOCKUSER) USERLIST('b')
                SET CHLAUTH(C2) TYPE(BLOCKUSER) ACTION(REMOVEALL)
                """);

        assertThat(rules.all()).extracting(rule -> rule.get("CHLAUTH") + ' ' + rule.get("USERLIST"))
                .containsExactly("C1 a,b", "C3 a", "C0 b");
    }
}
