// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.adminit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A login by password on Payara, whose realm the console asks by name. */
@ExtendWith(Installation.Shared.class)
class RemovedUserIT {

    @Test
    void aUserWhoIsDeletedFromTheRealmLosesThePage(Installation installation) throws Exception {
        Browser browser = installation.browser();
        installation.createUser("rita", "backstop-operator");
        installation.logIn("rita", "");

        installation.server().asadmin("delete-file-user", "rita");

        browser.awaitCount("#password", 1);
        assertThat(browser.url()).isEqualTo(installation.url("login"));
    }
}
