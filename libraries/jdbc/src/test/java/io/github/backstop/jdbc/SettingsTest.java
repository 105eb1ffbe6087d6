// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.database.DatabaseProduct;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings on their way to the real drivers. */
class SettingsTest extends WrapperFixture {
    private static final String DERBY = "org.apache.derby.jdbc.ClientXADataSource";

    /** There is no such database here, so the driver gets as far as a listener that hangs up. */
    @Tag("adapter")
    @ParameterizedTest
    @ValueSource(strings = {"db2", "oracle", "sqlserver", "mariadb", "derby"})
    void eachShippedSetUpMakesItsDriverCallTheAddress(String file) throws Exception {
        try (ServerSocket listener = new ServerSocket(FreePorts.one(), 1, InetAddress.getLoopbackAddress())) {
            String properties = Files.readString(Path.of("src/test/resources/shipped-pools.txt"))
                    .replaceFirst("(?s).*" + file + " (uniqueName\\S+).*", "$1")
                    .replace("${ENV\\=DB_HOST}", "127.0.0.1").replace("${ENV\\=DB_PASSWORD}", "sesame")
                    .replace("${ENV\\=DB_PORT}", Integer.toString(listener.getLocalPort()))
                    .replaceAll("\\$\\{.*?}", "shop");
            CompletingXADataSource source = wrapper("");
            for (String property : properties.split("(?<!\\\\):", -1)) {
                set(source, property.replace("\\", ""));
            }
            source.validate();
            Future<Throwable> failure = CompletableFuture.supplyAsync(() -> catchThrowable(source::getXAConnection));

            listener.setSoTimeout(120_000);
            listener.accept().close();
            listener.close();

            assertThat(failure.get()).isInstanceOf(SQLException.class).hasMessageNotContaining("sesame");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"uniqueName= | uniqueName must name", "uniqueName=a b | uniqueName must name",
        "xaDataSourceClass= | xaDataSourceClass is not set", "xaDataSourceClass=a.Typo | a.Typo cannot be loaded",
        "xaDataSourceClass=java.lang.String | java.lang.String is not a javax.sql.XADataSource",
        "xaProperties=sll=sesame | no property sll", "xaProperties=ssl.mode=sesame | no property ssl.mode",
        "url=jdbc:sesame | no property url", "xaProperties=ssl=maybe | rejects its property ssl",
        "xaProperties=traceLevel=sesame | traceLevel of " + DERBY + " must be a whole number",
        "xaProperties=traceFileAppend=yes | must be true or false", "xaProperties=ssl=off;SSL=basic | SSL is set twice",
        "xaProperties=password=open;sesame | entry 2 of xaProperties", "watchSeconds=0 | watchSeconds must be",
        "stateDirectory=state | stateDirectory must be an absolute path"})
    void aBadSettingIsNamed(String setting, String problem) throws Exception {
        CompletingXADataSource source = wrapper(DERBY);
        set(source, setting);

        assertThatThrownBy(source::validate).isInstanceOf(SQLException.class).hasMessageContaining(problem)
                .hasMessageNotContaining("sesame");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:typo://db/shop?password=sesame&a=1", "jdbc:oracle:thin:app/sesame@db:1521:X",
        "jdbc:db2://db/X:password=sesame;", "jdbc:typo://app:sesame@db/x", "jdbc:sqlserver://db;password={a;sesame}"})
    void aDriverThatQuotesItsUrlShowsNoPassword(String url) {
        CompletingXADataSource source = wrapper(DatabaseProduct.MARIADB.xaClass);
        source.setUrl(url);

        assertThatThrownBy(source::validate).hasMessageContainingAll("rejects its property url", "***")
                .hasMessageNotContaining("sesame").hasNoCause();
    }

    /** As a server does. */
    private static void set(CompletingXADataSource source, String setting) throws ReflectiveOperationException {
        String[] pair = setting.split("=", 2);
        Method setter = Stream.of(source.getClass().getMethods())
                .filter(method -> method.getName().equalsIgnoreCase("set" + pair[0])).findAny().orElseThrow();
        setter.invoke(source, setter.getParameterTypes()[0] == int.class ? Integer.valueOf(pair[1]) : pair[1]);
    }
}
