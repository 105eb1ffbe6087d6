// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.migration.TestCell;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An attribute that the migration knows is not dropped either, whatever its value and its neighbours. */
class KnownAttributesTest {
    private static final List<String> NAMES = Stream.concat(Stream.of(Rules.CONNECTION, Rules.BROKER, Rules.POOLS,
            Rules.RETENTION, Rules.DESTINATION, Rules.QUEUE, Rules.TOPIC, Rules.ARBITRARY, Rules.ACTIVATION)
            .flatMap(List::stream).flatMap(rule -> rule.names().stream()), Stream.of("""
            host hostName port channel queueManager ccdtUrl connameList connectionNameList transportType clientID
            clientId sslType sslConfiguration authDataAlias mapping.authDataAlias xaRecoveryAuthAlias userName
            authenticationAlias XAEnabled specifiedPriority specifiedExpiry useNativeEncoding integerEncoding
            destination destinationType destinationLookup connectionFactoryLookup useJNDI maxPoolDepth maxMessages
            was_stopEndpointIfDeliveryFails was_failureDeliveryCount WAS_EndpointInitialState"""
            .split("\\s+"))).distinct().toList();

    @ParameterizedTest
    @ValueSource(strings = {"MQConnectionFactory", "MQQueue", "MQTopic", "specification"})
    void everyValueIsCarriedOverOrNamed(String type, @TempDir Path directory) throws Exception {
        for (int seed = 0; seed < 15; seed++) {
            Random random = new Random(seed);
            List<String> names = NAMES.stream().filter(name -> random.nextBoolean()).toList();
            TestCell cell = new TestCell(directory.resolve("seed" + seed));
            if (type.equals("specification")) {
                cell.specification(names.stream().map(name -> name + "=~" + name + "~").toArray(String[]::new));
            } else {
                cell.resource(type, names.stream().map(name -> name + "='~" + name + "~'")
                        .collect(Collectors.joining(" ", "jndiName='jms/X' ", "")));
            }

            // only WebSphere's console uses these two of a destination
            assertThat(cell.plan().toString()).as("seed " + seed)
                    .contains(names.stream().filter(name -> !(type.matches("MQQueue|MQTopic")
                            && name.matches("userName|queueManagerPort"))).map(name -> "~" + name + "~").toList());
        }
    }
}
