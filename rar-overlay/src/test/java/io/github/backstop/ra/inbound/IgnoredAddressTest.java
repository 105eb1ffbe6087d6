// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.ClientChannel;
import io.github.backstop.qmgr.ClientChannelTable;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.config.IgnoredAddress;
import io.github.backstop.ra.outbound.BackstopManagedConnectionFactory;
import io.github.backstop.ra.server.TestBean;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.resource.ResourceException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The adapter has a connectionNameList, as in the production set-up. PORT stands for the port in that list. */
@Tag("client")
class IgnoredAddressTest {
    private final Site site = new Site("DEFINE QLOCAL(Q1)");
    private final TestBean bean = TestBean.transacted("bean", (message, transaction) -> { });
    @TempDir
    private Path directory;

    @BeforeEach
    void listTheAddress() {
        site.adapter().setHostName(null);
        site.adapter().setPort(null);
        site.adapter().giveAll(values("connectionNameList=127.0.0.1(PORT)"));
    }

    @AfterEach
    void close() {
        site.close();
    }

    @ParameterizedTest
    @CsvSource({"hostName=127.0.0.2, hostName", "port=1, port", "hostName=127.0.0.1 port=1, port",
        "hostName=127.0.0.2 connectionNameList=127.0.0.1(PORT), hostName"}) // Liberty copies the list
    void anotherAddressIsRefusedBeforeItReachesTheAdaptersQueueManager(String own, String property) {
        assertThatThrownBy(() -> activate(own)).hasMessageContainingAll(property, "adapter's connectionNameList");
        assertThatThrownBy(() -> send(own)).hasMessageContainingAll(property, "adapter's connectionNameList");
    }

    @ParameterizedTest
    @ValueSource(strings = {"applicationName=shop", "hostName=127.0.0.1 port=PORT", "hostName=localhost port=1414",
        "hostName=127.0.0.2 connectionNameList=localhost(PORT)"})
    void aListedOrDefaultAddressOrAListOfItsOwnPasses(String own) throws ResourceException {
        activate(own);
        send(own);

        await().untilAsserted(() -> assertThat(bean.bodies()).containsExactly("sent"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hostName=127.0.0.2", "port=1"})
    void whatTheAdapterItselfHasBesideItsListPasses(String leftOver) throws ResourceException {
        site.adapter().giveAll(values(leftOver));
        activate(leftOver);
        send(leftOver);

        await().untilAsserted(() -> assertThat(bean.bodies()).containsExactly("sent"));
    }

    @ParameterizedTest
    @CsvSource({"hostName=127.0.0.2, hostName", "port=1, port", "connectionNameList=127.0.0.2, connectionNameList",
        "hostName=127.0.0.2 ccdtURL=TABLE, hostName"})
    void theAdaptersTableOverridesNoAddressInSilence(String own, String property) throws IOException {
        writeTable();
        site.adapter().giveAll(values("ccdtURL=TABLE"));

        assertThatThrownBy(() -> activate(own)).hasMessageContainingAll(property, "adapter's ccdtURL");
        assertThatThrownBy(() -> send(own)).hasMessageContainingAll(property, "adapter's ccdtURL");
    }

    @ParameterizedTest
    @CsvSource({"ccdtURL=TABLE, hostName=localhost port=1414", "ccdtURL=TABLE, connectionNameList=127.0.0.1(PORT)",
        "ccdtURL=file:/another.json, ccdtURL=TABLE hostName=127.0.0.2",
        "applicationName=shop, ccdtURL=TABLE hostName=127.0.0.2"})
    void besideATableADefaultACopyOrATableOfItsOwnPasses(String ofAdapter, String own) throws Exception {
        writeTable();
        site.adapter().giveAll(values(ofAdapter));
        activate(own);
        send(own);

        await().untilAsserted(() -> assertThat(bean.bodies()).containsExactly("sent"));
    }

    @Test
    void bindingsUseNoAddressSoTheListOverridesNone() {
        assertThatNoException().isThrownBy(() -> IgnoredAddress.refuse(ConnectionSettings.of(
                factory("transportType=bindings hostName=127.0.0.2"), site.adapter()), site.adapter().given()));
    }

    private void writeTable() throws IOException {
        ClientChannelTable.of(ClientChannel.to(site.queueManager())).write(directory.resolve("table.json"));
        site.adapter().setQueueManager(site.queueManager().name());
    }

    private void activate(String own) throws ResourceException {
        site.activate("port", bean, spec -> spec.giveAll(values(own)));
    }

    private BackstopManagedConnectionFactory factory(String own) {
        BackstopManagedConnectionFactory factory = new BackstopManagedConnectionFactory();
        factory.setResourceAdapter(site.adapter());
        factory.giveAll(values(own));
        return factory;
    }

    private void send(String own) throws ResourceException {
        try (JMSContext context = ((ConnectionFactory) factory(own).createConnectionFactory()).createContext()) {
            context.createProducer().send(context.createQueue("Q1"), "sent");
        }
    }

    private Map<String, String> values(String pairs) {
        return Stream.of(pairs.replace("PORT", String.valueOf(site.queueManager().port()))
                        .replace("TABLE", directory.resolve("table.json").toUri().toString()).split(" "))
                .map(pair -> pair.split("=", 2)).collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }
}
