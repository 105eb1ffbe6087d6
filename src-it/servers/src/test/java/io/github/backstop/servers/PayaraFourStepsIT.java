// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

/** Begins on the first port's domain. */
class PayaraFourStepsIT extends FourStepsContract {
    private GuidePayara payara;

    @Override
    void prepareTheServer() throws IOException {
        payara = new GuidePayara(shop);
        migrated.run("cp \"$NEW\"/deploy/sample.jar deploy");
        payara.makeTheFirstPort();
    }

    @Override
    void install() {
        String askAtOnce = " && bin/backstop ports --user operator --password-file password --url http://127.0.0.1:"
                + httpPort() + "/backstop";
        String script = migrated.install("payara --overwrite");
        assertThat(payara.start(script + askAtOnce)).doesNotContain(CheckedLogins.SECRET);
        assertThat(shop.file(GuidePayara.DOMAIN + "/config/domain.xml")).content()
                .doesNotContain(CheckedLogins.SECRET, "${ENV=", "\"sample\"", "lp/orders", "backstopPool");
        assertThat(payara.environment()).doesNotContain(CheckedLogins.SECRET);
    }

    @Override
    void restartFromAnEmptyEnvironment() {
        payara.start("asadmin stop-domain; " + EMPTY_ENVIRONMENT + "asadmin start-domain");
    }

    @Override
    int httpPort() {
        return payara.httpPort();
    }

    @Override
    void endTheServer() {
        if (payara != null) {
            payara.close();
        }
    }
}
