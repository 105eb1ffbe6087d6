// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopTopic;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestNaming;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A subscriber gets what its wildcards match, in either format. */
@Tag("client")
class WildcardFormatTest {
    private final Site site = new Site("");
    private final TestBean bean = TestBean.transacted("bean", (message, transaction) -> { });

    @AfterEach
    void close() {
        site.close();
    }

    @ParameterizedTest
    @CsvSource({"CHAR, rates/*, rates/usd rates/eur/spot rates/eur", "CHAR, rates/e?r, rates/eur",
        "TOPIC, rates/+, rates/usd rates/eur", "CHAR, rates/#, rates/usd rates/eur/spot rates/eur"})
    void ofThePort(String format, String topic, String expected) throws Exception {
        site.subscribe("port", bean, topic, spec -> spec.setWildcardFormat(format));

        assertDelivered(expected);
    }

    @ParameterizedTest
    @Tag("adapter")
    @CsvSource({"rates/*, rates/usd rates/eur/spot rates/eur", "rates/e?r, rates/eur"})
    void ofAnAdministeredTopic(String name, String expected) throws Exception {
        BackstopTopic topic = new BackstopTopic();
        topic.setBaseTopicName(name);
        topic.setArbitraryProperties("wildcardFormat=\"CHAR\"");
        try (TestNaming naming = TestNaming.open()) {
            naming.bind("jms/rates", topic);
            site.subscribe("port", bean, null, spec -> { // as migrate writes it
                spec.setDestinationLookup("jms/rates");
                spec.setTopicName(name);
            });

            assertDelivered(expected);
        }
    }

    @Test
    void aTopicWithoutWildcardsKeepsItsSubscription(@TempDir Path state) throws Exception {
        site.adapter().setStateDirectory(state.toString());
        Consumer<BackstopActivationSpec> durable = Site.durable("shop", "euro", spec -> { });
        site.subscribe("port", bean, "rates/eur", durable);
        site.deactivateAll();
        site.publish("rates/eur", "waiting");

        site.subscribe("port", bean, "rates/eur", durable.andThen(spec -> spec.setWildcardFormat("CHAR")));

        await().until(() -> bean.bodies().equals(List.of("waiting")));
    }

    /** Each pattern matches the last publication. */
    private void assertDelivered(String expected) throws Exception {
        for (String topic : List.of("news", "rates/usd", "rates/eur/spot", "rates/eur")) {
            site.publish(topic, topic);
        }
        await().until(() -> bean.bodies().contains("rates/eur"));
        assertThat(bean.bodies()).containsExactly(expected.split(" "));
    }
}
