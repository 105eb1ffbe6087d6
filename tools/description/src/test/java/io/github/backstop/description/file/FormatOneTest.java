// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.model.Application;
import io.github.backstop.description.model.ApplicationModule;
import io.github.backstop.description.model.Bean;
import io.github.backstop.description.model.Console;
import io.github.backstop.description.model.DataSource;
import io.github.backstop.description.model.Description;
import io.github.backstop.description.model.Destination;
import io.github.backstop.description.model.EntryValues;
import io.github.backstop.description.model.Factory;
import io.github.backstop.description.model.Port;
import io.github.backstop.description.model.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormatOneTest {
    @TempDir
    private Path directory;

    @Test
    void theStoredFileOpensWhole() throws IOException {
        Description read = DescriptionFile.read(FormatOne.copyTo(directory)).description();

        assertThat(read.server()).isEqualTo(new Server("javax", "120", Map.of("freight.region", "NO"),
                Map.of("freight/depot", "0500")));
        assertThat(read.adapter()).isEqualTo(Map.of("queueWatchDepth", "50"));
        assertThat(read.factories().values()).containsExactly(
                new Factory("jms/freight/QCF", "jms_freight_QCF_pool", "ConnectionFactory", "FRT1", "", "XATransaction",
                        false, Map.of()),
                new Factory("jms/freight/TCF", "tariffs", "TopicConnectionFactory", "FRT1", "100", "LocalTransaction",
                        true, Map.of("channel", "FRT.TARIFFS", "clientId", "freight01")));
        assertThat(read.connection(read.factories().get("jms/freight/TCF"))).isEqualTo(Map.of("hostName", "localhost",
                "port", "1421", "channel", "FRT.TARIFFS", "queueManager", "FRT1", "clientId", "freight01",
                "userName", "frtapp", "password", "${MQ_PASSWORD}", "sslCipherSuite", "*TLS12ORHIGHER",
                "sslPeerName", "CN=FRT1,O=Freight", "sslTrustStore", "trust.p12"));
        assertThat(read.destinations().values()).extracting(Destination::baseName)
                .containsExactly("FRT.BOOKING.IN", "tariffs/#");
        assertThat(read.ports().values()).hasSize(3).startsWith(
                new Port("BookingLP", "lp/BookingLP", Map.of("connectionFactoryLookup", "jms/freight/QCF",
                        "destinationLookup", "jms/freight/Bookings", "profile", "production"),
                        Map.of("poolTimeout", "1000"), List.of()),
                new Port("TrackingLP", "lp/tracking", Map.of("connectionFactoryLookup", "jms/freight/QCF",
                        "queueName", "FRT.TRACK.IN"), Map.of(), List.of("tracking/TrackingMDB")));
        assertThat(read.dataSources().values()).containsExactly(new DataSource("jdbc/freight", "freight",
                "org.postgresql.xa.PGXADataSource", true, List.of("drivers/postgresql.jar"), "15",
                "TRANSACTION_SERIALIZABLE",
                Map.of("url", "jdbc:postgresql://${DB_HOST}/freight", "password", "${DB_PASSWORD}")));
        assertThat(read.applications().values()).containsExactly(freight());
        assertThat(read.console()).contains(new Console("${OPERATOR_PASSWORD}"));
    }

    private static Application freight() {
        Bean booking = new Bean("BookingMDB", "BookingLP", Map.of(), Map.of("jdbc/DS", "jdbc/freight"),
                Map.of("suffix", ""), "300");
        Bean tariff = new Bean("TariffMDB", "TariffLP", Map.of("subscriptionDurability", "Durable",
                "subscriptionName", "freight.ear/freight-ejb.jar/TariffMDB"), Map.of(), Map.of(), "");
        return new Application("freight.ear", "target/freight-1.0.ear", "websphere", Map.of(
                "freight-ejb.jar", new ApplicationModule("freight-ejb.jar",
                        Map.of("BookingMDB", booking, "TariffMDB", tariff), Map.of(), Map.of()),
                "freight-web.war", new ApplicationModule("freight-web.war", Map.of(),
                        Map.of("jms/Out", "jms/freight/Bookings"),
                        Map.of("debug", "off", "greeting", EntryValues.of("Dear ${name}")))));
    }

    @Test
    void theStoredSecretsAreReadAsTyped() throws IOException {
        assertThat(DescriptionFile.read(FormatOne.copyTo(directory)).secrets(Map.of())).isEqualTo(Map.of(
                "MQ_PASSWORD", "pa$$ \"word\" \\ it's #1", "DB_HOST", "db.example.com", "DB_PASSWORD", "größe 9",
                "OPERATOR_PASSWORD", ""));
    }

    @Test
    void aFileFromWindowsIsTheSame() throws IOException {
        DescriptionFile plain = DescriptionFile.read(FormatOne.copyTo(directory));
        Map<String, String> secrets = plain.secrets(Map.of());
        for (String name : List.of(DescriptionFile.NAME, SecretsFile.NAME)) {
            Files.writeString(directory.resolve(name), "\ufeff" + FormatOne.text(name).replace("\n", "\r\n")
                    .replace(": true", ": TRUE"));
        }

        DescriptionFile windows = DescriptionFile.read(plain.path());

        assertThat(windows.description()).isEqualTo(plain.description());
        assertThat(windows.secrets(Map.of())).isEqualTo(secrets);
    }

    @Test
    void aDataSourceHasXaWhateverItsClassIsCalled() throws IOException {
        Path file = Files.writeString(directory.resolve(DescriptionFile.NAME), """
                format: 1
                dataSources:
                  jdbc/a: {class: org.mariadb.jdbc.MariaDbDataSource, drivers: [a.jar]}
                  jdbc/b: {class: org.mariadb.jdbc.MariaDbDataSource, drivers: [a.jar], xa: false}
                """);

        assertThat(DescriptionFile.read(file).description().dataSources().values()).extracting(DataSource::xa)
                .containsExactly(true, false);
    }

    @Test
    void whatIsWrittenIsReadBack() throws IOException {
        Description read = DescriptionFile.read(FormatOne.copyTo(directory)).description();

        Path written = Files.writeString(directory.resolve("again.yaml"), DescriptionText.of(read));

        assertThat(DescriptionFile.read(written).description()).isEqualTo(read);
    }

    @Test
    void anyTextSurvivesTheWriting() throws IOException {
        List<String> pieces = List.of("#", " ", ": ", "*", "&", "!", "'", "\"", "\\", "\n", "\r", "\t", "{", "]", ",",
                "- ", "? ", "|", ">", "%", "@", "`", "---", "null", "~", "0500", "ä", "\u0001", "\u0085", "\u2028",
                "\ud83d\ude00", "\ufeff", "<<", "x".repeat(150));
        Random random = new Random(1);
        Supplier<String> text = () -> random.ints(random.nextInt(4) + 1, 0, pieces.size()).mapToObj(pieces::get)
                .collect(Collectors.joining());
        Map<String, String> values = new LinkedHashMap<>();
        IntStream.range(0, 2000).forEach(any -> values.put(text.get(), text.get()));
        Description description = new Description(new Server("", "", Map.of(), Map.of()), Map.of(), Map.of(), Map.of(),
                Map.of(), Map.of(), Map.of(), Map.of("a.war", new Application("a.war", "", "",
                        Map.of("a.war", new ApplicationModule("a.war", Map.of(), Map.of(), values)))),
                Optional.empty());

        Path written = Files.writeString(directory.resolve("any.yaml"), DescriptionText.of(description));

        Map<String, String> read = DescriptionFile.parse(written).description().applications().get("a.war").modules()
                .get("a.war").environment();
        assertThat(values.entrySet().stream().filter(one -> !one.getValue().equals(read.get(one.getKey())))
                .map(one -> JSONObject.quote(one + " became " + read.get(one.getKey())))).isEmpty();
    }

    @Test
    void theSchemaHasTheAdaptersPropertiesAndRefusesOthers() {
        JSONObject port = (JSONObject) new JSONObject(JsonSchema.text())
                .query("/properties/ports/additionalProperties");

        assertThat(port.getBoolean("additionalProperties")).isFalse();
        assertThat(port.getJSONObject("properties").keySet()).containsAll(Format.PORT_PROPERTIES.names())
                .contains("retryFor", "queueName", "jndiName").doesNotContain("listenerPort");
        assertThat(port.query("/properties/retryFor/description").toString()).contains("Unit: seconds");
    }
}
