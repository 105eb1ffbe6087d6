// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import static io.github.backstop.description.payara.ScriptedDomain.DOMAIN;
import static io.github.backstop.description.payara.ScriptedDomain.XML;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.server.ServerObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** What {@code install} of 0.15.0 has stored in a domain. Never change the fixture or the alias's name. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "install needs a POSIX system")
class StoredFormatsTest extends ShopObjects {
    private static final String EARLIER = "backstop_earlier_backstoppool_password";

    /** The killed run had also disabled an application that is gone by now. */
    @Test
    void whatAKilledInstallationHasDisabledIsEnabledAgain() throws Exception {
        Path list = Files.copy(Path.of("src/test/resources/released/0.15.0/payara/backstop-disabled"),
                domain.file(DOMAIN + "config/backstop-disabled"));
        domain.change(XML, "ref=\"orders\"", "ref=\"orders\" enabled=\"false\"");

        assertThat(install()).containsExactly("enable orders");
        assertThat(list).doesNotExist();
    }

    @Test
    void thePasswordThatAWayBackHasRestoredStaysUntilTheFileReplacesIt() throws Exception {
        domain.addAliases("backstop_mq_password", "backstop_db_password", EARLIER);
        domain.change(XML, "${ALIAS=backstop_mq_password}", "${ALIAS=" + EARLIER + "}");
        List<ServerObject> file = List.copyOf(objects);
        ServerObject restored = domain.driver().read(file).stream().filter(one -> one.name().equals(FACTORY))
                .findFirst().orElseThrow();
        assertThat(restored.property("password")).isEqualTo("${ALIAS=" + EARLIER + "}");

        objects.replaceAll(object -> object.name().equals(FACTORY) ? restored : object);
        set(FACTORY, "hostName", "mq2");
        assertThat(String.join("\n", install())).contains("hostName=mq2").doesNotContain("password");

        assertThat(String.join("\n", domain.apply(domain.work(file, variables, Set.of()))))
                .contains("property.password=${ALIAS=backstop_mq_password}").doesNotContain("delete-password-alias");
    }
}
