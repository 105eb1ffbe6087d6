// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import static io.github.backstop.description.payara.ScriptedDomain.ASENV;
import static io.github.backstop.description.payara.ScriptedDomain.DOMAIN;
import static io.github.backstop.description.payara.ScriptedDomain.XML;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerLocation;
import io.github.backstop.description.server.ServerObject.Kind;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the driver refuses before its first change. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "install needs a POSIX system")
class PayaraRefusalsTest extends ShopObjects {

    @Test
    void aSpaceInTheOperatorsPassword() throws Exception {
        variables.put("OPERATOR_PASSWORD", "op -secret");

        assertRefused("refuses a space");
    }

    @Test
    void anOperatorOfAnotherApplication() throws Exception {
        domain.append(DOMAIN + "config/keyfile", "# users\noperator;{SSHA256}abc=;plant,backstop-operators\n");
        assertRefused("a user operator without the group backstop-operator");

        domain.change(DOMAIN + "config/keyfile", "operators", "operator");

        assertThat(install("OPERATOR_PASSWORD")).contains("start-domain");
    }

    @Test
    void twoVariablesForOneAlias() throws Exception {
        variables.put("mq_password", "other-secret");
        set(FACTORY, "sslKeyStorePassword", "${ENV=mq_password}");

        assertRefused("would share a password alias");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc-connection-pool name='theirs'", "custom-resource jndi-name='theirs'"})
    void aRestartThatWouldLoseAnothersVariable(String element) throws Exception {
        domain.change(XML, "</resources>", "<" + element + "><property name='a' value='${ENV=THEIRS}${ENV=MAYBE:1}'/></"
                + element.split(" ")[0] + "></resources>");
        release(APPLICATION, Map.of("shop.properties", "${ENV=QUEUE_IN}"));
        assertRefused("this shell lacks: QUEUE_IN THEIRS.");

        domain.environment.put("THEIRS", "a");
        domain.append(ASENV, "export QUEUE_IN=b\n");

        install("MQ_PASSWORD");
        assertThat(domain.read("environment").lines()).contains("THEIRS=a", "QUEUE_IN=b");
    }

    @Test
    void anInstallationThatLoadsAnotherDomainsVariables() throws Exception {
        domain.append(ASENV, "[ ! -r '%1$s' ] || . '%1$s'\n".formatted(domain.append("other/backstop.env", "")));
        variables.put("REGION", "north");

        assertRefused("variables of another domain");
    }

    @Test
    void aDriverThatTheDomainHasUnderAnotherName() throws Exception {
        domain.archive(DOMAIN + "lib/mysql.jar", Map.of("Driver.class", "1"));
        objects.add(withFile(Kind.DRIVER, "mysql-9.jar", domain.archive("copy", Map.of("Driver.class", "2"))));

        assertRefused("lib/mysql.jar has the classes of mysql-9.jar");
    }

    @Test
    void aPoolThatServesAnotherName() throws Exception {
        objects.add(object(Kind.DATA_SOURCE, "jdbc/other", "poolName=shop"));

        assertRefused("jdbc-connection-pool shop for another purpose");
    }

    @Test
    void aNameThatAsadminWouldTakeForAnother() throws Exception {
        domain.change(XML, "</resources>", "<jdbc-connection-pool name='a-b'/></resources>");
        domain.change(XML, "name=\"shop\"", "name=\"a_b\"");
        set(DATA_SOURCE, "poolSize", "5");

        assertRefused("cannot tell a_b from other resources");
    }

    @Test
    void anotherServerOnTheAdminPort() throws Exception {
        Files.delete(domain.file(DOMAIN + "config/pid"));
        domain.append("glassfish/domains/other/config/domain.xml", "");

        assertThatThrownBy(() -> domain.driver().isRunning()).hasMessageContaining("Another server has the admin port");
    }

    @Test
    void severalDomainsWithoutAChoice() throws Exception {
        domain.environment.put("PATH", domain.file("glassfish/bin").toString());
        ServerLocation unnamed = new ServerLocation(Optional.empty(), List.of(), domain.environment, line -> { });
        assertThat(new PayaraDriver(unnamed).directory()).isEqualTo(domain.file(DOMAIN));

        domain.append("glassfish/domains/second/config/domain.xml",
                domain.read(XML).replaceFirst("port=\"\\d+\"", "port=\"1\""));
        assertThatThrownBy(() -> new PayaraDriver(unnamed)).hasMessageContaining("has 2 domains");

        domain.environment.put("AS_ADMIN_PORT", "1");
        assertThat(new PayaraDriver(unnamed).directory()).hasFileName("second");
    }

    private void assertRefused(String reason) throws Exception {
        String asenv = domain.read(ASENV);
        assertThatThrownBy(() -> install("MQ_PASSWORD", "OPERATOR_PASSWORD")).isInstanceOf(RefusedException.class)
                .hasMessageContaining(reason).hasMessageNotContaining("-secret");
        assertThat(domain.calls()).isEmpty();
        assertThat(domain.read(ASENV)).isEqualTo(asenv);
    }
}
