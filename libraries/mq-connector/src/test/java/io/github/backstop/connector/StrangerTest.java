// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.qmgr.ClientChannel;
import io.github.backstop.qmgr.ClientChannelTable;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.KeptDir;
import io.github.backstop.testing.Stranger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No connection reaches a queue manager whose certificate a public authority has signed for another name. */
@Tag("slow")
class StrangerTest {
    private static final String REFUSAL = "a host with any public certificate";

    @KeptDir
    private static Path directory;
    private static Stranger stranger;
    private static EmbeddedQueueManager queueManager;

    private final Properties before = (Properties) System.getProperties().clone();
    private final ClientChannel unnamed = ClientChannel.to(queueManager).by("TLS").secured(Stranger.CIPHER);
    private final ClientChannel named = unnamed.trusting(Stranger.NAME);

    @BeforeAll
    static void start() throws Exception {
        stranger = Stranger.in(directory);
        queueManager = EmbeddedQueueManager.named("QM1").keyStore(stranger.keyStore(), Stranger.PASSWORD)
                .mqsc(Stranger.MQSC).start();
    }

    @AfterAll
    static void stop() {
        queueManager.close();
    }

    @AfterEach
    void restoreTheJvm() {
        System.setProperties(before);
    }

    private static void jvmTrusts(Path store) {
        System.setProperty("javax.net.ssl.trustStore", store.toString());
        System.setProperty("javax.net.ssl.trustStorePassword", Stranger.PASSWORD);
    }

    private static Map<String, String> cipherAlone() {
        return new HashMap<>(Map.of("connectionNameList", "127.0.0.1(" + queueManager.port() + ")", "channel", "TLS",
                "sslCipherSuite", Stranger.CIPHER));
    }

    private static Map<String, String> table(String name, ClientChannel... entries) throws Exception {
        return new HashMap<>(Map.of("queueManager", name, "ccdtURL",
                ClientChannelTable.of(entries).write(Files.createTempFile(directory, "ccdt", ".json")).toString()));
    }

    private static Map<String, String> trusting(Path store, Map<String, String> properties) {
        properties.putAll(Map.of("sslTrustStore", store.toString(), "sslTrustStorePassword", Stranger.PASSWORD));
        return properties;
    }

    @ParameterizedTest
    @EnumSource
    void theJvmsStoreIsJudgedByItsContent(ClientApi api) throws Exception {
        jvmTrusts(stranger.publicStore());
        assertThat(api.failure(cipherAlone())).contains(REFUSAL, "public.p12", "Set sslPeerName");
        assertThatThrownBy(() -> ConnectionConfig.of(cipherAlone())).hasMessageContainingAll(REFUSAL, "sslTrustStore");
        api.connect(trusting(stranger.companyStore(), cipherAlone()));

        jvmTrusts(stranger.companyStore());
        ConnectionConfig.of(cipherAlone());
        api.connect(cipherAlone());
    }

    @ParameterizedTest
    @EnumSource
    void soIsAStoreOfTheConnection(ClientApi api) throws Exception {
        jvmTrusts(stranger.companyStore());
        Map<String, String> properties = trusting(stranger.publicStore(), cipherAlone());
        assertThat(api.failure(properties)).contains(REFUSAL, "public.p12");

        properties.put("sslPeerName", "CN=QM1");
        assertThat(api.failure(properties)).contains("AMQ9636");
        properties.put("sslPeerName", "CN=*.example");
        api.connect(properties);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CN=*", "CN=*, O=*"})
    void aPeerNameThatMatchesEverybodyIsNone(String pattern) {
        Map<String, String> properties = trusting(stranger.publicStore(), cipherAlone());
        properties.put("sslPeerName", pattern);

        assertThat(ClientApi.JMS.failure(properties)).contains(REFUSAL, pattern + " has only wildcards");
    }

    @Test
    void aReplacedStoreIsJudgedAgain() throws Exception {
        Path store = Files.copy(stranger.companyStore(), directory.resolve("changing.p12"));
        jvmTrusts(store);
        MqConnector connector = new MqConnector(cipherAlone());
        connector.connection().close();

        Files.copy(stranger.publicStore(), store, StandardCopyOption.REPLACE_EXISTING);
        assertThatThrownBy(connector::connection).hasMessageContaining(REFUSAL);

        Files.copy(stranger.companyStore(), store, StandardCopyOption.REPLACE_EXISTING);
        connector.connection().close();
    }

    @Test
    void aStoreOfTheJvmThatCannotBeReadIsNotTakenForSafe() throws Exception {
        jvmTrusts(Files.copy(stranger.companyStore(), directory.resolve("locked.p12")));
        System.setProperty("javax.net.ssl.trustStorePassword", "wrong");

        assertThat(ClientApi.JMS.failure(cipherAlone())).contains("locked.p12 has no certificate that can be read");
    }

    /** Liberty and WildFly can replace the JVM's default TLS context. IBM's client ignores it. */
    @ParameterizedTest
    @EnumSource
    void aServersDefaultContextCannotAddToTheStoreThatWasJudged(ClientApi api) throws Exception {
        Stranger otherCompany = Stranger.in(Files.createTempDirectory(directory, "other"));
        TrustManagerFactory roots = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        roots.init(Stranger.read(stranger.publicStore()));
        SSLContext ofServer = SSLContext.getInstance("TLS");
        ofServer.init(null, roots.getTrustManagers(), null);
        SSLContext original = SSLContext.getDefault();
        SSLContext.setDefault(ofServer);
        try {
            jvmTrusts(otherCompany.companyStore());
            assertThat(api.failure(cipherAlone())).contains("the TLS connection failed");
            assertThat(api.failure(table("QM1", unnamed))).contains("the TLS connection failed");
        } finally {
            SSLContext.setDefault(original);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anEntryOfATableNeedsAPeerNameOrTheCompanysStore(ClientApi api) throws Exception {
        jvmTrusts(stranger.publicStore());
        assertThat(api.failure(table("QM1", unnamed))).contains(REFUSAL, "channel TLS in table", "certificatePeerName");

        Map<String, String> ofCompany = trusting(stranger.companyStore(), table("QM1", unnamed));
        ConnectionConfig.of(ofCompany);
        api.connect(ofCompany);
        api.connect(trusting(stranger.publicStore(), table("QM1", named, unnamed.as("QM2"))));
        assertThat(api.failure(trusting(stranger.publicStore(), table("QM1", unnamed.trusting("CN=QM1")))))
                .contains("AMQ9636");
        jvmTrusts(stranger.companyStore());
        api.connect(table("QM1", unnamed));
    }

    @ParameterizedTest
    @EnumSource
    void soDoesEachEntryToWhichTheClientCouldFailOver(ClientApi api) throws Exception {
        jvmTrusts(stranger.publicStore());
        assertThat(api.failure(table("QM1", named, unnamed.by("TLS.STANDBY")))).contains(REFUSAL, "TLS.STANDBY");
        for (String group : List.of("GROUP", "")) {
            assertThat(api.failure(table("*" + group, named.as(group), unnamed.by("TLS.STANDBY").as(group))))
                    .contains(REFUSAL, "TLS.STANDBY");
        }
    }

    /** Backstop reads a JSON table itself to see that it has no TLS, and must not miss a spelling that IBM's knows. */
    @ParameterizedTest
    @ValueSource(strings = {"transmissionSecurity", "cipherSpecification"})
    void anotherSpellingOfTheCipherDoesNotConnect(String key) throws Exception {
        jvmTrusts(stranger.publicStore());
        Path table = Files.writeString(directory.resolve(key + ".json"), ClientChannelTable.of(unnamed).json()
                .replace(key, key.toLowerCase(Locale.ROOT)));

        assertThat(ClientApi.BASE.failure(Map.of("queueManager", "QM1", "ccdtURL", table.toUri().toString())))
                .containsPattern("AMQ9641|AMQ969\\d").doesNotContain("certification path");
    }
}
