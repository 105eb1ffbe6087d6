// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bean keeps the concurrency and the client identifier that it had on IBM's adapter. */
class ActivationValuesTest {
    private static final String SERVER = """
            <server><featureManager><feature>wmqMessagingClient-3.0</feature></featureManager>
            <variable name='n' defaultValue='3'/>
            <jmsQueue id='ledger' jndiName='jms/ledger'><properties.wmqJms baseQueueName='LEDGER'/></jmsQueue>
            <jmsActivationSpec id='books/LedgerBean' %s>
              <properties.wmqJms destinationRef='ledger' %s>%s</properties.wmqJms>
            </jmsActivationSpec>
            <jmsConnectionFactory jndiName='jms/shop'><properties.wmqJms %s/></jmsConnectionFactory>
            </server>""";

    private TestInput input;

    @BeforeEach
    void prepare(@TempDir Path directory) {
        input = new TestInput(directory);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                  | maxConcurrency="1"                  | ''                                 | 1   | 1
            ''                  | maxconcurrency="100"                | ''                                 | 100 | 100
            ''                  | ''                                  | <maxConcurrency>2</maxConcurrency> | 2   | 2
            ''                  | maxConcurrency="${n}"               | ''                                 | 3   | ${n}
            maxEndpoints="4"    | maxConcurrency="20"                 | ''                                 | 4   | 4
            maxEndpoints="${n}" | maxConcurrency="2"                  | ''                                 | 2   | 2
            ''                  | maxConcurrency="1" maxPoolDepth="8" | ''                                 | 1   | 1
            ''                  | maxPoolDepth="1" maxConcurrency="8" | ''                                 | 1   | 1
            """)
    void libertysMaxConcurrencyGivesTheSessions(String limit, String attributes, String child, int sessions,
            String edited) throws IOException {
        String findings = input.migrate(input.write("server.xml", SERVER.formatted(limit, attributes, child, "")),
                "--profile=production");

        assertThat(input.written("liberty-server.xml")).contains("maximumSessions=\"" + sessions + '"');
        assertThat(input.written("edited/server.xml")).contains("maxPoolDepth=\"" + edited + '"')
                .containsOnlyOnce("maxPoolDepth").doesNotContainIgnoringCase("maxConcurrency");
        assertThat(findings).doesNotContain("not carried over");
        assertThat(findings.contains("the lower")).isEqualTo(attributes.contains("maxPoolDepth"));
    }

    @Test
    void aVariableConcurrencyBesideAPoolDepthIsLeftToTheUser() throws IOException {
        assertThat(input.migrate(input.write("server.xml",
                SERVER.formatted("", "maxConcurrency='${n}' maxPoolDepth='8'", "", ""))))
                .contains("had maxConcurrency=${n}. The port takes its number of sessions");
    }

    @ParameterizedTest
    @CsvSource({"clientId='audit', clientId='shop', audit, true", "clientID='audit', '', audit, false",
        "'', clientId='shop', shop, false", "clientId='shop', clientId='shop', shop, false",
        "clientId='audit', clientId='${env.SHOP}', audit, true", "clientId='${env.AUDIT}', '', AUDIT, false"})
    void aBeansOwnClientIdWinsOverItsFactorys(String ofBean, String ofFactory, String used, boolean conflict)
            throws IOException {
        String findings = input.migrate(input.write("server.xml",
                SERVER.formatted("", "connectionFactoryLookup='jms/shop' " + ofBean, "", ofFactory)));

        String written = input.written("liberty-server.xml");
        String factory = written.replaceFirst("(?s).*connectionFactoryLookup=(\"[^\"]*\").*", "jndiName=$1");
        int start = written.indexOf(factory);
        assertThat(written.substring(start, written.indexOf("</jmsConnectionFactory>", start)))
                .containsPattern("clientId=\"[^\"]*" + used);
        assertThat(findings.contains("BSTP5156W")).isEqualTo(conflict);
    }
}
