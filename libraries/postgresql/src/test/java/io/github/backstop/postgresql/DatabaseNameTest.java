// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.platform.PoolDatabase;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery on a new host matches crash markers, which have the driver's name, with the properties of pools. */
class DatabaseNameTest {
    private final BackstopXADataSource source = new BackstopXADataSource();

    @ParameterizedTest
    @ValueSource(strings = {"db", "db:5432", "db:6000", "a,b", "a:6000,b", "a,b:6000", "10.0.0.1", "[::1]",
        "[::1]:6000", "[::1],b"})
    void ofAUrl(String hosts) {
        String url = "jdbc:postgresql://" + hosts + "/shop?socketTimeout=60";
        source.setUrl(url);

        assertThat(source.getUrl()).startsWith(PoolDatabase.postgresqlName(Map.of("url", url)) + "?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop$", "shop%24", "büro", "b%c3%bcro", "my+shop", "my%20shop", "a%2Fb", "a,b,c",
        "100%25"})
    void ofAUrlWhoseDatabaseHasSpecialCharacters(String database) {
        String url = "jdbc:postgresql://db/" + database + "?socketTimeout=60";
        source.setUrl(url);

        assertThat(source.getUrl()).startsWith(PoolDatabase.postgresqlName(Map.of("url", url)) + "?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:postgresql://db:5432/100%", "no URL"})
    void anInvalidUrlIsItsOwnName(String url) {
        assertThat(PoolDatabase.postgresqlName(Map.of("url", url))).isEqualTo(url);
    }

    @ParameterizedTest
    @CsvSource({"0, shop", "5432, shop", "6000, shop", "5432, my shop$"})
    void ofAServerNameAndAPort(int port, String database) {
        source.setServerNames(new String[] {"db"});
        source.setPortNumbers(new int[] {port});
        source.setDatabaseName(database);
        source.setSocketTimeout(60);

        assertThat(source.getUrl()).startsWith(PoolDatabase.postgresqlName(
                Map.of("serverName", "db", "portNumber", Integer.toString(port), "databaseName", database)) + "?");
    }
}
