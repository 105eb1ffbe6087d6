// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import static io.github.backstop.description.payara.ScriptedDomain.ASENV;
import static io.github.backstop.description.payara.ScriptedDomain.DOMAIN;
import static io.github.backstop.description.payara.ScriptedDomain.XML;
import static io.github.backstop.description.payara.ShopObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the scripts of earlier releases have stored in a domain. Never change the fixtures. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "install needs a POSIX system")
class EarlierDomainsTest {
    private static final Map<String, String> SECRETS = Map.of("MQ_PASSWORD", "mq-secret", "DB_PASSWORD", "db-secret");
    private static final List<ServerObject> FILE = List.of(object(Kind.ADAPTER, "backstop"),
            object(Kind.FACTORY, "jms/backstop", "type=ConnectionFactory", "transactionSupport=XATransaction",
                    "password=${ENV=MQ_PASSWORD}"),
            object(Kind.DATA_SOURCE, "jdbc/shop", "poolName=shop", "serverName=db2", "password=${ENV=DB_PASSWORD}"),
            object(Kind.APPLICATION, "invoices.jar"));

    private ScriptedDomain domain;

    @BeforeEach
    void create(@TempDir Path directory) throws Exception {
        domain = new ScriptedDomain(directory.toRealPath(), "0.14.0-new-bean.xml");
    }

    @AfterEach
    void close() throws Exception {
        domain.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.9.0", "0.10.0", "0.14.0"})
    void theConnectionMovesToTheFactoryAndAllNamesStay(String release) throws Exception {
        if (!release.equals("0.14.0")) {
            takeTheResourcesOf(release);
        }

        String calls = String.join("\n", domain.apply(domain.work(FILE, SECRETS, SECRETS.keySet())));

        assertThat(calls).containsSubsequence("disable invoices",
                "backstopPool.property.password=${ALIAS=backstop_mq_password}", "shop.property.serverName=db2",
                "resource-adapter-config.backstop.property.connectionNameList= ", "start-domain", "enable invoices")
                .doesNotContain("xa-servername", "create-connector", "create-jdbc", "delete-", "${ENV", "-secret");
        assertThat(calls.contains("shop.property.password=${ALIAS=backstop_db_password}"))
                .as("only that release had no alias").isEqualTo(release.equals("0.9.0"));
    }

    private void takeTheResourcesOf(String release) throws Exception {
        String earlier = Files.readString(Path.of("src/test/resources/payara", release + "-resources.xml"));
        for (String element : List.of("resource-adapter-config", "jdbc-connection-pool")) {
            String pattern = "(?s).*(<" + element + " [^>]*name=.(backstop|shop).[ >].*?</" + element + ">).*";
            domain.change(XML, domain.read(XML).replaceFirst(pattern, "$1"), earlier.replaceFirst(pattern, "$1"));
        }
    }

    @Test
    void theVariablesOfInstallShAreUpdatedWhereTheyAre() throws Exception {
        Path file = domain.append(DOMAIN + "config/backstop.env", "export H1='it'\\''s'\nexport work='a b'\n");
        String loader = "\n[ ! -r '%1$s' ] || . '%1$s'\n".formatted(file);
        domain.append(ASENV, loader);

        domain.apply(domain.work(List.of(), Map.of("work", "c d"), Set.of("work")));

        assertThat(domain.read("environment").lines()).contains("H1=it's", "work=c d");
        assertThat(domain.read(ASENV)).isEqualTo(loader);
    }
}
