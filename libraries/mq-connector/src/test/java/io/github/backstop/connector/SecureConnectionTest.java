// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQQueueManager;
import io.github.backstop.testing.KeptDir;
import jakarta.jms.Connection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SecureConnectionTest {
    private static final String NO_STORES = "sslKeyStore= sslKeyStorePassword= sslTrustStore= sslTrustStorePassword=";

    @KeptDir
    private static Path directory;
    private static TlsQueueManager server;

    @BeforeAll
    static void start() throws Exception {
        server = TlsQueueManager.start(directory, "");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Map<String, String> with(String changes) {
        Map<String, String> properties = server.properties();
        for (String change : changes.split(" ")) {
            String[] pair = change.split("=", 2);
            properties.put(pair[0], pair[1].endsWith(".p12") ? directory.resolve(pair[1]).toString() : pair[1]);
        }
        return properties;
    }

    @ParameterizedTest
    @ValueSource(strings = {"sslPeerName=CN=QM*", "sslKeyStore=both.p12 sslKeyAlias=app",
        "transportType=BINDINGS_THEN_CLIENT", "sslResetCount=40000 sslFipsRequired=false",
        "CCSID=1208 shareConvAllowed=false failIfQuiesce=false providerVersion=8 cloneSupport=enabled",
        "shareConvAllowed=YES failIfQuiesce=no",
        "wildcardFormat=CHAR sendCheckCount=5 targetClientMatching=false tempQPrefix=T.* tempTopicPrefix=t",
        "arbitraryProperties=USER_AUTHENTICATION_MQCSP=\"true\",MDREAD=YES,XMSC_WMQ_MAP_NAME_STYLE=false"})
    void connectsWithMutualTlsAndAPassword(String changes) throws Exception {
        MqConnector connector = new MqConnector(with(changes));
        try (Connection connection = connector.connection()) {
            MQQueueManager base = connector.baseConnection(MqConnector.queueManagerId(connection));
            assertThat(MqConnector.queueManagerId(connection)).startsWith("QM1_");
            assertThat(base.isConnected()).isTrue();
            base.disconnect();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            channel=PLAIN                          | AMQ9641
            sslCipherSuite=TLS_AES_256_GCM_SHA384  | AMQ9641
            sslPeerName=CN=OTHER                   | AMQ9636
            sslKeyStore=other.p12                  | AMQ9643
            sslKeyStore=both.p12 sslKeyAlias=other | AMQ9643
            sslKeyStore= sslKeyStorePassword=      | AMQ9643
            sslTrustStore=other.p12                | certification path
            password=sesame2                       | 2035
            sslKeyStore=missing.p12                | NoSuchFileException
            sslKeyStore=trust.p12                  | it contains no private key
            sslKeyStorePassword=sesame2            | Check the file and sslKeyStorePassword
            sslTrustStorePassword=                 | no readable certificate
            sslKeyAlias=nobody                     | [app]
            securityExit=no.such.Exit              | no.such.Exit
            sslCipherSuite=                        | it requires sslCipherSuite
            transportType=BINDINGS                 | uses no channel
            ccdtURL=file:/table.json               | takes it from the channel table
            sslFipsRequired=true                   | only to the JVM's own stores
            sslCertStores=ldap://127.0.0.1         | use the JVM's revocation checking
            sendExitInit=sesame                    | it requires sendExit
            sslSocketFactory=a.Factory(sesame)     | replaces the stores
            pasword=sesame                         | did you mean password?
            arbitraryProperties=PASSWORD=sesame    | PASSWORD cannot be set here
            arbitraryProperties=mdReadEnable=true  | did you mean mdReadEnabled?
            arbitraryProperties=sesame             | name=value
            """)
    void failsWithTheCauseAndNoSecretEvenWhileAValidSocketIsOpen(String changes, String cause) throws Exception {
        MqConnector valid = new MqConnector(server.properties());
        MQQueueManager shareable = valid.baseConnection();
        try (Connection alsoShareable = valid.connection()) {
            for (ClientApi api : ClientApi.values()) {
                assertThat(api.failure(with(changes))).as("%s", api).contains(cause)
                        .doesNotContain(TlsQueueManager.SECRET);
            }
        } finally {
            shareable.disconnect();
        }
    }

    @ParameterizedTest
    @EnumSource
    void passesExitsAndTheLocalAddressToTheChannel(ClientApi api) throws Exception {
        RecordingExit.SEEN.clear();
        api.connect(with(("sendExit=#,# sendExitInit=b,c receiveExit=# "
                + "receiveExitInit=d localAddress=127.0.0.1").replace("#", RecordingExit.class.getName())));

        assertThat(RecordingExit.SEEN).contains("send b", "send c", "receive d", "local 127.0.0.1");
    }

    /** The embedded queue manager has no security flows, so the connection ends after the exit is called. */
    @ParameterizedTest
    @EnumSource
    void callsTheSecurityExit(ClientApi api) {
        RecordingExit.SEEN.clear();
        api.failure(with("securityExitInit=a securityExit=" + RecordingExit.class.getName()));

        assertThat(RecordingExit.SEEN).contains("security a");
    }

    @ParameterizedTest
    @EnumSource
    void usesASocketFactoryClassWithItsArgument(ClientApi api) throws Exception {
        Map<String, String> properties = with(NO_STORES);
        properties.put("sslSocketFactory", DirectorySocketFactory.class.getName() + "(" + directory + ")");
        api.connect(properties);

        properties.put("sslSocketFactory", DirectorySocketFactory.class.getName() + "(sesame)");
        assertThat(api.failure(properties)).contains("creating it failed").doesNotContain("sesame");
    }

    @ParameterizedTest
    @EnumSource
    void refusesToTrustEveryPublicCertificate(ClientApi api) throws Exception {
        String anyPeer = "sslPeerName= sslTrustStore= sslTrustStorePassword=";
        assertThat(api.failure(with(anyPeer))).contains("any public", "Set sslPeerName", "a trust store");

        api.connect(with("sslPeerName="));
        assertThat(api.failure(with("sslTrustStore= sslTrustStorePassword="))).contains("certification path");
        Map<String, String> ownFactory = with(NO_STORES + " sslPeerName=");
        ownFactory.put("sslSocketFactory", DirectorySocketFactory.class.getName() + "(" + directory + ")");
        api.connect(ownFactory);
    }

    @Test
    void usesAReplacedKeyStoreForTheNextConnection() throws Exception {
        Path file = Files.copy(directory.resolve("other.p12"), directory.resolve("renewed.p12"));
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        assertThat(ClientApi.JMS.failure(with("sslKeyStore=renewed.p12"))).contains("AMQ9643");

        Files.copy(directory.resolve("app.p12"), file, StandardCopyOption.REPLACE_EXISTING);
        ClientApi.JMS.connect(with("sslKeyStore=renewed.p12"));
    }

    @ParameterizedTest
    @EnumSource
    void usesTheStoresOfTheJvmWhereNoneIsConfigured(ClientApi api) throws Exception {
        Map<String, String> jvm = with(NO_STORES);
        Properties before = (Properties) System.getProperties().clone();
        try {
            for (String name : List.of("KeyStore", "KeyStorePassword", "TrustStore", "TrustStorePassword")) {
                System.setProperty("javax.net.ssl." + Character.toLowerCase(name.charAt(0)) + name.substring(1),
                        server.properties().get("ssl" + name));
            }
            api.connect(with("sslKeyStore= sslKeyStorePassword="));
            api.connect(with(NO_STORES + " sslPeerName="));
            api.connect(jvm);
            jvm.put("sslFipsRequired", "true");
            assertThat(api.failure(jvm)).containsPattern("2392|2400");
            jvm.put("sslCipherSuite", "*TLS12ORHIGHER");
            assertThat(api.failure(jvm)).contains("the TLS connection failed");
        } finally {
            System.setProperties(before);
        }
    }
}
