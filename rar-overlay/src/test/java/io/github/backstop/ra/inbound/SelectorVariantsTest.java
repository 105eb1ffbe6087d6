// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.Variant;
import io.github.backstop.ra.server.AdapterLog;
import java.time.Duration;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Ports on queue managers whose selectors misread or refuse the backout count or the message id. */
@Tag("client")
@Tag("slow")
class SelectorVariantsTest extends IbmSite {

    private static final String QUEUES = """
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(DLQ)
            ALTER QMGR DEADQ(DLQ)
            DEFINE QLOCAL(Q1) BOQNAME(BOQ)""";
    private static final String NOT_FOREIGN = "color IS NULL";
    private static final Duration RETRY_FOR = Duration.ofSeconds(100);

    private final AdapterLog log = new AdapterLog();
    private String name;

    @AfterEach
    void closeLog() {
        log.close();
    }

    static Stream<Variant> variants() {
        return Stream.of(Variant.values()).filter(variant -> variant.name().startsWith("SELECTOR_"));
    }

    static Stream<Arguments> orderedPorts() {
        return variants().flatMap(variant -> Stream.of(Arguments.of(variant, false, null),
                Arguments.of(variant, false, NOT_FOREIGN), Arguments.of(variant, true, null)));
    }

    static Stream<Arguments> flowingPorts() {
        return variants().flatMap(variant -> Stream.of(Arguments.of(variant, null),
                Arguments.of(variant, NOT_FOREIGN)));
    }

    private void queueManager(Variant variant, String selector) throws Exception {
        site = new Site(QUEUES, EmbeddedQueueManager.named("QM1").mqsc(QUEUES).variant(variant).start());
        site.time().holdLimits(true);
        name = PORT + site.queueManager().port(); // the log leaves out a warning that it has just written
        if (selector != null) {
            site.sendColored("foreign");
        }
    }

    @Test
    void anOrderedPortSurvivesAStaleCount() throws Exception {
        anOrderedPortMovesPoisonButNothingInAnOutage(Variant.SELECTOR_COUNT_AS_PUT, false, null);
    }

    @Tag("adapter")
    @ParameterizedTest
    @MethodSource("orderedPorts")
    void anOrderedPortMovesPoisonButNothingInAnOutage(Variant variant, boolean wrapped, String selector)
            throws Exception {
        queueManager(variant, selector);
        ListenerPortMXBean port = site.start(name, bean, spec -> {
            if (wrapped) {
                behind("").accept(spec);
            }
            spec.setRetryFor(String.valueOf(RETRY_FOR.toSeconds()));
            spec.setKeepOrder("true");
            spec.setRedeliveryDelay("3600000");
            spec.setMessageSelector(selector);
        });
        service.outage = Service.UNKNOWN;
        site.send("a", "b", "c", "d", "bad", "e");
        for (int round = 0; round < 2; round++) {
            await().until(() -> !port.getNextAttempt().isEmpty());
            site.time().skip(RETRY_FOR);
            Service.failAttempts(port, 1);
            assertThat(site.bodies("BOQ")).isEmpty();
        }

        service.outage = null;
        port.tryNow("test");
        await().until(() -> bean.bodies().contains("bad") && !port.getNextAttempt().isEmpty());
        site.time().skip(RETRY_FOR);
        port.tryNow("test");

        await().untilAsserted(() -> assertThat(site.bodies("BOQ")).containsExactly("bad"));
        assertThat(service.processed).containsExactly("a", "b", "c", "d", "e");
        assertThat(bean.bodies()).doesNotContain("foreign");
        assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP5275W"));
    }

    @Test
    void aPortWithASelectorSurvivesIdsThatNeverMatch() throws Exception {
        aFlowingPortRetriesAndMoves(Variant.SELECTOR_ID_NEVER_EQUAL, NOT_FOREIGN);
    }

    @Tag("adapter")
    @ParameterizedTest
    @MethodSource("flowingPorts")
    void aFlowingPortRetriesAndMoves(Variant variant, String selector) throws Exception {
        queueManager(variant, selector);
        site.start(name, bean, spec -> {
            spec.setRetryFor(String.valueOf(RETRY_FOR.toSeconds()));
            spec.setKeepOrder("false");
            spec.setRedeliveryDelay("50");
            spec.setMaximumRedeliveryDelay("100");
            spec.setMessageSelector(selector);
        });
        service.outage = Service.UNKNOWN;
        site.send("bad", "a", "free");
        await().until(() -> Collections.frequency(bean.bodies(), "a") > 2);
        assertProcessedOnce("free");

        service.outage = null;
        assertProcessedOnce("free", "a");

        await().untilAsserted(() -> {
            site.time().skip(Duration.ofSeconds(20));
            assertThat(site.bodies("BOQ")).containsExactly("bad");
        });
        assertThat(bean.bodies()).doesNotContain("foreign");
        if (selector != null) {
            assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP5275W"));
        }
    }

    @Tag("adapter")
    @ParameterizedTest
    @MethodSource("flowingPorts")
    void aPausedPortFindsTheEndOfItsOutage(Variant variant, String selector) throws Exception {
        queueManager(variant, selector);
        ListenerPortMXBean port = site.start(name, bean, spec -> {
            spec.setRetryFor("900");
            spec.setKeepOrder("false");
            spec.setRedeliveryDelay("50");
            spec.setMaximumRedeliveryDelay("100");
            spec.setOutagePause("1");
            spec.setMessageSelector(selector);
        });
        service.outage = Service.REFUSED;
        site.send(Service.numbered("m", 7));
        await().until(() -> !port.getNextAttempt().isEmpty());

        service.outage = null;

        assertProcessedOnce(Service.numbered("m", 7));
    }

    @Tag("adapter")
    @ParameterizedTest
    @MethodSource("variants")
    void withoutRetentionOnlyUnwantedMessagesAreRemoved(Variant variant) throws Exception {
        queueManager(variant, NOT_FOREIGN);
        site.send("a", "b");

        site.start(name, bean, spec -> {
            spec.setMessageRetention("false");
            spec.setDirectReceive("false");
            spec.setMessageSelector(NOT_FOREIGN);
        });

        assertProcessedOnce("a", "b");
        if (variant.name().startsWith("SELECTOR_ID_")) { // nothing can prove that the other message is unwanted
            assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP5275W"));
            assertThat(site.depth("DLQ")).isZero();
        } else {
            await().until(() -> site.depth("DLQ") == 1 && site.depth("Q1") == 0);
        }
    }
}
