// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each case replaces some text of the stored file. The one problem must name the line where the text ends. */
class InvalidDescriptionTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            profile: production | retryFro: 60 | BookingLP cannot have the key retryFro (did you mean retryFor?)
            hostName: localhost | hostNme: localhost | (did you mean hostName?)
            dataSources: | datasources: | (did you mean dataSources?)
            profile: production | messageSelector: a = 1 | (did you mean it below activation?)
            profile: production | retryFor: soon | retryFor=soon is invalid. The adapter expects
            port: 1421 | port: 70000 | port=70000 is invalid. The adapter expects 1 to 65535
            poolSize: 100 | poolSize: 0 | expected a number from 1
            poolSize: 100 | poolSize: ${SIZE} | poolSize cannot have a variable
            port: 1421 | port: ${PORT:1421} | Write ${NAME}
            edition: javax | edition: Javax | expected jakarta or javax
            tariffs/# | # | baseTopicName has no value
            userName: frtapp | userName: &frtapp | userName has no value
            userName: frtapp | userName: '' | userName has no value
            userName: frtapp | userName: !frtapp | needs quotes
            userName: frtapp | userName: [frtapp] | must have a single value
            userName: frtapp | hostName: other | hostName is already on line 14
            '*TLS12ORHIGHER' | *TLS12ORHIGHER | a value that starts with * needs quotes
            queueWatchDepth: 50 | {sslPeerName: CN=A,O=B} | put quotes around a value with a comma
            queueWatchDepth: 50 | {password: ${A}} | put quotes around a value with ${NAME}
            userName: frtapp | userName:frtapp | put a plain space after each key's colon
            [drivers/postgresql.jar] | drivers/postgresql.jar | drivers must be a list
            format: 1 | format: 2 | format 2 needs a newer Backstop
            port: BookingLP | port: BookingsLP | ports has no BookingsLP (did you mean BookingLP?)
            Lookup: jms/freight/TCF | Lookup: jms/freight/TFC | factories has no jms/freight/TFC (did you mean
            Lookup: jms/freight/Bookings | Lookup: jms/none | destinations has no jms/none
            jms/freight/Bookings\\n    profile: production | jms/freight/Bookings\\n    queueName: A | has both
            QCF:\\n    queueManager: FRT1 | QCF:\\n    queueManager: FRT2 | queueManagers has no FRT2
            sslTrustStore: trust.p12 | sslKeyAlias: a | FRT1 has sslKeyAlias=a, but the adapter refuses that
            queueName: FRT.TRACK.IN | queueName: FRT TRACK | TrackingLP has
            tariffs/# | a\\n    baseQueueName: A | is a topic, which cannot have baseQueueName
            freight.ear: | freight: | a name that ends with .ear
            freight-web.war: | ../web.war: | a path within the archive
            """)
    void aMistakeIsNamedWithItsLine(String old, String wrong, String expected) throws IOException {
        String text = changed(old.replace("\\n", "\n"), wrong.replace("\\n", "\n"));
        String stored = FormatOne.text(DescriptionFile.NAME);
        long line = (stored.substring(0, stored.indexOf(old.replace("\\n", "\n"))) + wrong.replace("\\n", "\n"))
                .lines().count();

        assertThat(refusal(text)).startsWith(directory.resolve(DescriptionFile.NAME) + ":" + line + ": ")
                .contains(expected).hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            name: freight | name: tariffs | jdbc/freight has the pool name tariffs, as jms/freight/TCF in factories does
            jndiName: lp/tracking | jndiName: jdbc/freight | TrackingLP has the JNDI name jdbc/freight
            class: org.postgresql.xa.PGXADataSource | # | jdbc/freight needs the key class
            format: 1 | # | the file needs the key format
            connectionFactoryLookup: jms/freight/QCF | # | BookingLP has no queue manager
            port: TariffLP | # | TariffMDB has activation properties, so it needs the key port
            subscriptionName: freight | # | TariffLP has no subscriptionName, but the adapter
            baseQueueName: FRT.BOOKING.IN | priority: 1 | needs baseQueueName or baseTopicName
            """)
    void whatIsMissingOrTakenIsNamed(String old, String wrong, String expected) throws IOException {
        assertThat(refusal(changed(old, wrong))).contains(expected).hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"password: s3cret", "password: *s3cret", "password: !s3cret", "password: 's3cret",
        "password: a: s3cret", "password: {s3cret}", "password: @s3cret", "password:s3cret", "pasword: s3cret",
        "password: ${s3cret", "password: \"\\qs3cret\"", "password: s3cret${A}", "ccdtURL: https://a:s3cret@b/c"})
    void aPasswordInTheFileIsRefusedAndNotShown(String line) throws IOException {
        assertThat(refusal(changed("password: ${MQ_PASSWORD}", line))).contains(DescriptionFile.NAME + ":")
                .doesNotContain("s3cret");
    }

    @Test
    void allMisspellingsAreListedAtOnce() throws IOException {
        String text = changed("hostName", "hostNme").replace("profile:", "profle:").replace("1421", "none");

        assertThat(refusal(text)).hasLineCount(3).containsSubsequence("hostNme", "port=none", "profle");
    }

    @Test
    void aFileThatIsNoDescriptionSaysSo() throws IOException {
        assertThat(refusal("")).contains("is empty");
        assertThat(refusal("format: 1\n---\nformat: 1\n")).contains(":2: a second document");
        assertThat(refusal("format: 1\nports:\n\tA: {}\n")).contains(":3: YAML allows no tab");
        assertThat(refusal("format: 1\nports: " + "[".repeat(20_000))).contains("not");
        assertThat(refusal("f\0o\0")).contains("Save it as UTF-8");
        assertThatThrownBy(() -> DescriptionFile.read(directory.resolve("none.yaml")))
                .hasMessageEndingWith("none.yaml: does not exist");
    }

    private static String changed(String old, String wrong) throws IOException {
        String stored = FormatOne.text(DescriptionFile.NAME);
        assertThat(stored).contains(old);
        return stored.replaceFirst(Pattern.quote(old), Matcher.quoteReplacement(wrong));
    }

    private String refusal(String text) throws IOException {
        Path file = Files.writeString(directory.resolve(DescriptionFile.NAME), text);
        Throwable thrown = catchThrowable(() -> DescriptionFile.read(file));
        assertThat(thrown).isInstanceOf(InvalidDescriptionException.class);
        return thrown.getMessage();
    }
}
