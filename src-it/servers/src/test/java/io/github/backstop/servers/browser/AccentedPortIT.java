// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import jakarta.jms.JMSContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** On Payara. FailedPublicationIT has the same on Open Liberty, and WildFlySignInIT on WildFly. */
@ExtendWith(Installation.Shared.class)
class AccentedPortIT {

    @Test
    void textInAnyLanguageStaysWhatTheBeanRead(Installation installation) throws Exception {
        AccentedPort port = new AccentedPort(Installation.TARGET, installation.queueManager());
        installation.server().asadmin("create-system-properties", "backstop.messages.edit=true");
        installation.server().asadmin("deploy", port.application().toString());
        try (JMSContext sender = installation.connect()) {
            port.check(installation.browser(), installation.url(""), Installation.OPERATOR, sender);
        }
    }
}
