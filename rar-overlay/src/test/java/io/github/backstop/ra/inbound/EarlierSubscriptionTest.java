// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.check.CheckMXBean;
import io.github.backstop.port.check.Finding;
import io.github.backstop.ra.server.TestBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The subscription of the server that a port has replaced has another name, so the check cannot see its backlog. */
@Tag("client")
class EarlierSubscriptionTest {
    private final Site site = new Site("DEFINE TOPIC(NEWS) TOPICSTR('news')");

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void theCheckSaysThatItCannotSeeAnEarlierSubscription() throws Exception {
        site.activate("durable", idle(), Site.subscription("news", Site.durable("shop", "news", spec -> { })));
        site.activate("passing", idle(), Site.subscription("news", spec -> { }));

        assertThat(aboutEarlierSubscriptions("durable")).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).hasToString("UNCHECKED");
            assertThat(finding.text()).contains("topic news");
            assertThat(String.join(" ", finding.toRow())).contains("DISPLAY SUB(*) TOPICSTR DEST", "queue-work");
        });
        assertThat(aboutEarlierSubscriptions("passing")).isEmpty();
    }

    private static TestBean idle() {
        return TestBean.transacted("bean", (message, transaction) -> { });
    }

    private static List<Finding> aboutEarlierSubscriptions(String port) throws JMException {
        CheckMXBean check = JMX.newMXBeanProxy(ManagementFactory.getPlatformMBeanServer(),
                new ObjectName("io.github.backstop:type=Check,name=\"" + port + "\""), CheckMXBean.class);
        return Stream.of(check.checkPort()).map(Finding::ofRow)
                .filter(finding -> finding.text().contains("earlier subscription")).toList();
    }
}
