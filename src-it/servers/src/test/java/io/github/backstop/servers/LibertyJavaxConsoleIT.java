// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.nio.file.Path;

/** Java EE 8's features, whose REST runtime is another product than Jakarta's. */
class LibertyJavaxConsoleIT extends LibertyDeadLettersIT {
    @Override
    Edition edition() {
        return Edition.JAVAX;
    }

    @Override
    ServerProcess start(Site site, Path rules) {
        site.write("<server><httpEndpoint id='defaultHttpEndpoint'><samesite strict='BACKSTOP'/></httpEndpoint>"
                + "</server>", Liberty.SERVER + "configDropins/overrides/samesite.xml");
        return super.start(site, rules);
    }
}
