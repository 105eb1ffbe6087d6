// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;

class WildFlyJavaxOrdersIT extends OrderExampleContract {
    @Override
    Edition edition() {
        return Edition.JAVAX;
    }

    @Override
    void install() throws IOException {
        WildFly wildFly = new WildFly();
        server = wildFly.launch(backend.site());
        wildFly.configure(backend.site(), backend.site().write(backend.setup("wildfly.cli"), "setup.cli"));
    }
}
