// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.port.verdict.RequeueRule;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsDecisionTest {

    /** @param threshold null if the queue has not been asked */
    private static SettingsDecision decide(PortKind.Source source, Integer threshold, String values) {
        PortSettings.Builder saved = PortSettings.builder();
        Stream.of(("profile=production " + values).split(" ")).map(pair -> pair.split("=", 2))
                .forEach(pair -> saved.set(pair[0], pair[1], SettingSource.ADMIN_OBJECT));
        PortKind kind = new PortKind(source, false, false, false);
        DestinationFacts facts = DestinationFacts.of(Optional.of(kind), kind::access);
        return SettingsDecision.of(saved.build(), threshold == null ? facts : facts.with(queue("QM1", threshold)));
    }

    private static QueueThreshold queue(String queueManager, int threshold) {
        return new QueueThreshold(queueManager, "Q", new RequeueRule(threshold, "BOQ"));
    }

    @ParameterizedTest
    @CsvSource({"QUEUE, , keepOrder=true, ORDERED, ''", "QUEUE, 3, '', FLOW, keepOrder",
        "QUEUE, 1, outagePause=9, COUNTED, retryFor outageDetection outagePause",
        "QUEUE, 5, engine=IBM backoutThreshold=2, COUNTED_WITH_OUTAGES, retryFor",
        "QUEUE, , retryFor=0 stopBeforeDelivery=true, COUNTED_WITH_OUTAGES, ''",
        "QUEUE, 0, retryFor=0 stopBeforeDelivery=true, COUNTED, outageDetection",
        "DURABLE_SUBSCRIPTION, 0, keepOrder=false, ORDERED, keepOrder",
        "DURABLE_SUBSCRIPTION, 3, keepOrder=false, COUNTED_WITH_OUTAGES, retryFor",
        "IBM_ADAPTER, 0, keepOrder=false, ORDERED, keepOrder"})
    void itGivesTheModeAndTheValuesWithoutEffect(PortKind.Source source, Integer threshold, String values,
            PortMode.Kind mode, String withoutEffect) {
        SettingsDecision decision = decide(source, threshold, values);

        assertThat(decision.refusal()).isEmpty();
        assertThat(decision.mode().kind()).isEqualTo(mode);
        assertThat(String.join(" ", decision.mode().withoutEffect().keySet())).isEqualTo(withoutEffect);
    }

    @ParameterizedTest
    @CsvSource({"0, keepOrder=true maximumSessions=3, several sessions", "0, outagePause=120, outagePauseLimit=60",
        "0, backoutThreshold=3 deadLetterQueue=DLQ, deadLetterQueue=DLQ", "5, keepOrder=true, BOTHRESH(5)",
        "1, engine=BACKSTOP backoutThreshold=3, backoutThreshold=3"})
    void aRefusalNamesWhatHasToChange(int threshold, String values, String cause) {
        assertThat(decide(PortKind.Source.QUEUE, threshold, values).refusal().orElseThrow())
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource({"0, '', a.B", "3, retryFor poisonExceptions, ''"})
    void aSubscriberLeavesOutItsHostsPoisonExceptionsTogetherWithRetryFor(int threshold, String leftOut, String used) {
        PortSettings.Builder saved = PortSettings.builder();
        saved.set("profile", "production", SettingSource.RESOURCE_ADAPTER);
        saved.set("poisonExceptions", "a.B", SettingSource.RESOURCE_ADAPTER);
        DestinationFacts facts = decide(PortKind.Source.DURABLE_SUBSCRIPTION, threshold, "").facts();

        PortSettings settings = SettingsDecision.of(saved.build().hosted(), facts).orElseThrow();

        assertThat(String.join(" ", settings.leftOut().keySet())).isEqualTo(leftOut);
        assertThat(String.join(" ", settings.poisonExceptions())).isEqualTo(used);
    }

    @ParameterizedTest
    @CsvSource({"QM1, false", "QM2, true"})
    void onlyTheSameMemberOfAGroupCanWithdrawAFact(String member, boolean refused) {
        SettingsDecision first = decide(PortKind.Source.QUEUE, 5, "keepOrder=true");

        assertThat(SettingsDecision.of(first.settings(), first.facts().with(queue(member, 0))).refusal().isPresent())
                .isEqualTo(refused);
    }
}
