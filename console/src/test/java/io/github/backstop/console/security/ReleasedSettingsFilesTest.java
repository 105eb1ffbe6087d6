// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.console.testing.PrivacyRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that users wrote for a release must keep the meaning that it gave them. Never change them. */
class ReleasedSettingsFilesTest {
    private static final Path FILES = Path.of("src/test/resources/io/github/backstop/console/released/c18caf97");

    @RegisterExtension
    final PrivacyRules rules = new PrivacyRules();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            olga              | payments          | LP.REFUNDS.EU   | true  | true
            olga              | payments          | LP.PAYMENTS     | true  | true
            olga              | payments          | LP.PAYMENTS.EU  | false | false
            paula             | none              | LP.ORDERS       | true  | false
            olga              | cn=Prüfer,ou=shop | LP.ORDERS       | true  | false
            urn:shop:Jo Smith | none              | shop/Order Bean | true  | true
            payments          | paula             | LP.PAYMENTS     | false | false
            """)
    void theRolesFileGivesTheSameRoles(String user, String group, String port, boolean sees, boolean operates) {
        PortRoles roles = RolesFile.rolesOf(FILES.resolve("roles.txt"), user, group::equals);

        assertThat(roles.sees(port)).isEqualTo(sees);
        assertThat(roles.operates(port)).isEqualTo(operates);
    }

    @Test
    void thePrivacyFileMasksTheSameText() {
        System.setProperty(Privacy.PROPERTY, FILES.resolve("privacy.txt").toString());
        Privacy privacy = Privacy.ofThisServer();

        assertThat(privacy.problem()).isEmpty();
        assertThat(privacy.text("order 7: 4111111111111111 jo@example.com DE02120300000000202051 K-2026 pin=1234"))
                .isEqualTo("order 7: **************** ************** DE02****************** ****** pin=****");
        // The release ended a value at its first blank, which left the rest of a name in the clear.
        assertThat(privacy.text("pin=12 34")).isEqualTo("pin=*****");
        // It also missed a card number among other digits, and these contain one by chance.
        assertThat(privacy.text("DE89370400440532013000")).isEqualTo("DE********************");
        assertThat(privacy.warnings()).isEmpty();
        assertThat(privacy.property("DATEOFBIRTH", "1970")).isEqualTo("****");
        assertThat(privacy.property("größe", "180")).isEqualTo("***");
        assertThat(privacy.property("colour", "red")).isEqualTo("red");
        assertThat(privacy.limitsViewers()).isTrue();
        assertThat(privacy.allowsOriginals()).isTrue();
    }

    @Test
    void thePrivacyFileHidesTheSamePortsAndGroups() throws IOException {
        Privacy privacy = Privacy.of(FILES.resolveSibling("d5d2f5ad/privacy.txt"));

        assertThat(List.of("LP.PAYROLL", "LP.GEHÄLTER", "LP.HR.LEAVE", "shop/ClaimBean")).allMatch(privacy::hides);
        assertThat(List.of("LP.PAYROLL.EU", "LP.HR", "LP.ORDERS")).noneMatch(privacy::hides);
        assertThat(privacy.ofPort("LP.PAYROLL").text("Jo")).isEqualTo("**");
        assertThat(privacy.ofPort("LP.ORDERS").text("CUST123456Jo Smith; born 01/02/1970 AT-123456 pin=12 name=Jo"))
                .isEqualTo("CUST123456********; born **/02/**** ********* pin=** name=**");
        assertThat(privacy.warnings()).map(warning -> warning.split(":", 2)[0])
                .containsExactly("BSTP2301W privacy file, line 8", "BSTP2301W privacy file, line 9");
        assertThat(privacy.limitsViewers()).isTrue();
        assertThat(privacy.allowsOriginals()).isFalse();
    }

    @Test
    void pastedRulesAreStillReadAsTheyLook() throws IOException {
        Privacy privacy = Privacy.of(FILES.resolveSibling("2b354823/privacy.txt"));

        assertThat(List.of("LP.CLAIMS", "LP.LÖHNE", "LP.PAYROLL")).allMatch(privacy::hides);
        assertThat(privacy.hides("LP.ORDERS")).isFalse();
        assertThat(privacy.ofPort("LP.ORDERS").property("größe", "180")).isEqualTo("***");
        assertThat(privacy.ofPort("LP.ORDERS").text("in Köln 12")).isEqualTo("in *******");
        assertThat(privacy.warnings()).map(warning -> warning.split(":", 2)[0])
                .containsExactly("BSTP2301W privacy file, line 3", "BSTP2301W privacy file, line 5");
    }
}
