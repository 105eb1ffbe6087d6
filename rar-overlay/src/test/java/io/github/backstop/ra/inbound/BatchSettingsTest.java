// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.check.CheckMXBean;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.ListenerPortSettings;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestNaming;
import io.github.backstop.ra.server.TestTransaction;
import jakarta.jms.MessageListener;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which property gives a bean batches, and what the log and the check say about them. */
class BatchSettingsTest extends ReplyingSite {
    private static final String UNUSED = "BSTP0106I port port: maxMessages=10";

    private final AdapterLog log = new AdapterLog();
    private final Set<TestTransaction> deliveringTransactions = ConcurrentHashMap.newKeySet();
    private final TestBean transacted = bean((message, transaction) -> deliveringTransactions.add(transaction));
    private final TestBean failsAtTwo = TestBean.withoutTransaction("other", (message, transaction) -> {
        if (message.getBody(String.class).equals("2")) {
            throw new IllegalStateException("poison");
        }
    });
    @TempDir
    private Path application;

    @AfterEach
    void closeLog() {
        log.close();
    }

    @ParameterizedTest
    @CsvSource({"ASF, , true, 3, 0", "MARKING, , true, 3, 0", "NON_ASF, , true, 3, 0", "ASF, 10, true, 3, 1",
        "NON_ASF, 2, true, 3, 1", "ASF, 10, false, 1, 0", "NON_ASF, 2, false, 2, 0"})
    void onlyMaximumMessagesSharesAContainerTransactionAndNeverWithJpa(Consumers consumer, String maximumMessages,
            boolean jpa, int transactions, int warnings) throws Exception {
        if (jpa) {
            addPersistenceUnit(transacted);
        }
        site.send(numbered(3));

        ListenerPortMXBean port = start(transacted, consumer.with(spec -> {
            spec.setMaxMessages("10");
            spec.setMaximumMessages(maximumMessages);
        }));

        await().until(() -> port.getCommitted() == 3);
        assertThat(deliveringTransactions).hasSize(transactions);
        assertThat(logged(UNUSED)).singleElement().asString().contains("only maximumMessages");
        assertJpaWarnings(warnings);
    }

    @ParameterizedTest
    @CsvSource({", 3, 0", "1, 1, 1"})
    void withoutAContainerTransactionMaxMessagesCountsUnlessItIsOverridden(String maximumMessages, int backedOut,
            int notices) throws Exception {
        addPersistenceUnit(failsAtTwo);
        site.send(numbered(3));

        site.activate("port", failsAtTwo, nonAsf(spec -> spec.setMaximumMessages(maximumMessages)));

        assertBackedOut(backedOut);
        assertThat(logged(UNUSED)).hasSize(notices);
        assertThat(findings("BATCH")).hasSize(backedOut > 1 ? 1 : 0);
        assertJpaWarnings(0);
    }

    @Test
    void theLogNamesWhatMaxMessagesLacks() throws Exception {
        start(failsAtTwo, spec -> spec.setMaxMessages("10"));

        assertThat(logged(UNUSED)).singleElement().asString().contains("needs nonASFTimeout");
        assertThat(logged("BSTP0105W")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, ", "true, 1", "false, "})
    void theFirstBeanOfAPortDoesNotDecideForTheSecond(boolean secondIsTransacted, String itsMaximum) throws Exception {
        site.send(numbered(3));
        ListenerPortMXBean port = start(secondIsTransacted ? failsAtTwo : transacted,
                nonAsf(spec -> spec.setMessageSelector("kind = 'none'")));

        site.activate("port", secondIsTransacted ? transacted : failsAtTwo,
                nonAsf(spec -> spec.setMaximumMessages(itsMaximum)));

        if (secondIsTransacted) {
            await().until(() -> port.getCommitted() == 3);
            assertThat(deliveringTransactions).hasSize(3);
        } else {
            assertBackedOut(3);
        }
    }

    @Test
    void theWarningCoversAnAdministratorsValueAndABeanThatJoins() throws Exception {
        try (TestNaming naming = TestNaming.open()) {
            ListenerPortSettings administered = new ListenerPortSettings();
            administered.setMaximumMessages("10");
            naming.bind("lp/port", administered);
            start(TestBean.transacted("plain", (message, transaction) -> { }),
                    spec -> spec.setListenerPortJndi("lp/port"));
            addPersistenceUnit(transacted);

            start(transacted, spec -> spec.setListenerPortJndi("lp/port"));

            await().until(() -> !logged("BSTP0105W").isEmpty());
            assertJpaWarnings(1);
        }
    }

    private static Consumer<BackstopActivationSpec> nonAsf(Consumer<BackstopActivationSpec> values) {
        return Consumers.NON_ASF.with(values.andThen(spec -> spec.setMaxMessages("10")));
    }

    private void addPersistenceUnit(TestBean bean) throws IOException {
        Path directory = Files.createDirectories(application.resolve("META-INF"));
        Files.writeString(directory.resolve("persistence.xml"), "<persistence/>");
        ClassLoader loader = new URLClassLoader(new URL[] {application.toUri().toURL()}, getClass().getClassLoader());
        bean.setEndpointClass(Proxy.newProxyInstance(loader, new Class<?>[] {MessageListener.class},
                (proxy, method, arguments) -> null).getClass());
    }

    private void assertBackedOut(int messages) throws Exception {
        await().until(() -> failsAtTwo.seen().size() == 3);
        Ports.awaitState("port", "STOPPED");
        assertThat(site.backoutCounts("Q1")).hasSize(messages).containsOnly(1);
    }

    private void assertJpaWarnings(int count) throws JMException {
        assertThat(logged("BSTP0105W")).hasSize(count).allMatch(line -> line.contains("persistence.xml"));
        assertThat(findings("JPA_IN_BATCHES")).hasSize(count)
                .allMatch(found -> found.severity() == Finding.Severity.NOTE);
    }

    private List<String> logged(String start) {
        return log.lines().stream().filter(line -> line.startsWith(start)).toList();
    }

    private static List<Finding> findings(String rule) throws JMException {
        CheckMXBean check = JMX.newMXBeanProxy(ManagementFactory.getPlatformMBeanServer(),
                new ObjectName("io.github.backstop:type=Check,name=\"port\""), CheckMXBean.class);
        return Stream.of(check.checkPort()).map(Finding::ofRow).filter(found -> found.rule().equals(rule)).toList();
    }
}
