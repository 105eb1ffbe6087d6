// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import static io.github.backstop.description.payara.ScriptedDomain.ASENV;
import static io.github.backstop.description.payara.ScriptedDomain.DOMAIN;
import static io.github.backstop.description.payara.ScriptedDomain.XML;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Where a domain keeps the values of variables, and who can see them. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "install needs a POSIX system")
class PayaraSecretsTest extends ShopObjects {
    private static final String PRINTABLE = IntStream.rangeClosed(' ', '~').mapToObj(Character::toString)
            .collect(Collectors.joining());

    @Test
    void aPasswordReachesOnlyItsAliasWithEveryCharacter() throws Exception {
        variables.put("MQ_PASSWORD", PRINTABLE + "ü€😀\\n\\");
        domain.environment.putAll(Map.of("MQ_PASSWORD", "a-secret", "OPERATOR_PASSWORD", "op-secret",
                "AS_ADMIN_PASSWORDFILE", domain.append("login", "AS_ADMIN_PASSWORD=admin\\").toString()));

        assertThat(install("MQ_PASSWORD"))
                .containsExactly("update-password-alias backstop_mq_password", "stop-domain", "start-domain");

        Properties input = new Properties();
        input.load(new StringReader(domain.read("input of backstop_mq_password")));
        assertThat(input).containsEntry("AS_ADMIN_ALIASPASSWORD", variables.get("MQ_PASSWORD"))
                .containsEntry("AS_ADMIN_PASSWORD", "admin");
        assertThat(domain.read("environment") + domain.read(ASENV)).doesNotContain("-secret", "backstop.env");
        assertPrivate("domain-passwords");
    }

    @Test
    void aWayBackKeepsTheSecretsOfTheShellOutOfTheServer() throws Exception {
        domain.environment.put("MQ_PASSWORD", "mq-secret");
        variables.clear();
        set(FACTORY, "sslKeyStorePassword", "${ENV=DB_PASSWORD}");

        assertThat(install()).contains("set " + POOL + "property.sslKeyStorePassword=${ALIAS=backstop_db_password}");
        assertThat(domain.read("environment")).doesNotContain("-secret");
    }

    @Test
    void aVariableInsideATextOrAnArchiveOrWithoutAUseGoesIntoTheEnvironment() throws Exception {
        variables.putAll(Map.of("H1", PRINTABLE, "REGION", "north"));
        set(FACTORY, "connectionNameList", "${ENV=H1}(1414)");
        release(APPLICATION, Map.of("A.class", "\0${ENV=DB_PASSWORD}\0"));

        install("H1", "REGION");
        String asenv = domain.read(ASENV);
        install("H1");

        assertThat(domain.read("environment").lines()).contains("H1=" + PRINTABLE, "REGION=north",
                "DB_PASSWORD=db-secret").noneMatch(line -> line.matches(".*(mq|op)-secret"));
        assertThat(domain.read(ASENV)).isEqualTo(asenv);
        assertPrivate("backstop.env");
    }

    @Test
    void aReleaseThatReadsAnAliasedVariableSaysThatItNeedsARestart() throws Exception {
        release(APPLICATION, Map.of("META-INF/ejb-jar.xml", "${ENV=DB_PASSWORD}"));

        assertThat(domain.work(objects, variables, Set.of()).restart()).isTrue();
    }

    @Test
    void anEmptyValueLeavesNoAliasWithTheOldOne() throws Exception {
        variables.put("MQ_PASSWORD", "");

        assertThat(install("MQ_PASSWORD")).containsSubsequence("set " + POOL + "property.password=${ENV=MQ_PASSWORD}",
                "delete-password-alias backstop_mq_password", "start-domain");
        assertThat(domain.read("environment").lines()).contains("MQ_PASSWORD=");
    }

    @Test
    void aPasswordThatTheServerReadFromItsEnvironmentBecomesAnAlias() throws Exception {
        domain.change(XML, "${ALIAS=backstop_mq_password}", "${ENV=MQ_PASSWORD}");

        assertThat(install("MQ_PASSWORD")).contains("set " + POOL + "property.password=${ALIAS=backstop_mq_password}");
        assertThat(domain.read("environment")).doesNotContain("-secret");
    }

    @Test
    void theWebhookGoesIntoAFileAndOtherSettingsIntoSystemProperties() throws Exception {
        variables.putAll(Map.of("BACKSTOP_WEBHOOK_URL", "https://chat.example/hook-secret",
                "BACKSTOP_WEBHOOK_AFTERSECONDS", "9"));

        assertThat(install("BACKSTOP_WEBHOOK_URL", "BACKSTOP_WEBHOOK_AFTERSECONDS")).containsExactly(
                "create-system-properties backstop.webhook.afterSeconds=9", "create-system-properties "
                        + "backstop.webhook.urlFile=${com.sun.aas.instanceRoot}/config/backstop.webhook.url",
                "stop-domain", "start-domain");
        assertThat(domain.read(DOMAIN + "config/backstop.webhook.url")).isEqualTo("https://chat.example/hook-secret\n");
        assertThat(domain.read("environment")).doesNotContain("-secret");
        assertPrivate("backstop.webhook.url");
    }

    @Test
    void aPasswordInClearTextIsNeitherShownNorPutOnACommandLine() throws Exception {
        domain.change(XML, "${ALIAS=backstop_mq_password}\"/>",
                "old-secret\"/><property name='url' value='jdbc:x://h?password=old-secret'/>");
        ServerObject found = domain.driver().read(objects).stream().filter(one -> one.kind() == Kind.FACTORY)
                .findFirst().orElseThrow();
        assertThat(found.secret()).containsExactlyInAnyOrder("password", "url");

        domain.change(XML, "old-secret", "replaced");
        objects.replaceAll(object -> object.kind() == Kind.FACTORY ? found : object);
        List<String> wayBack = install();

        assertThat(String.join("\n", wayBack)).doesNotContain("-secret")
                .contains("property.password=${ALIAS=backstop_earlier_backstoppool_password}");
    }

    private void assertPrivate(String file) throws Exception {
        assertThat(Files.getPosixFilePermissions(domain.file(DOMAIN + "config/" + file)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
}
