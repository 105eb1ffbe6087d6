// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;

@Tag("applications")
class LibertyAdapterEarIT extends AdapterEarContract {
    @Override
    void install(Installation shop, AdapterEar ear, int mqPort) throws IOException {
        ear.writeForLiberty();
        shop.set("LIBERTY", Site.server("liberty"));
        shop.set("JAVA_HOME", CurrentJava.HOME);
        shop.set("WLP_USER_DIR", shop.file("usr"));
        String shipped = Files.readString(shop.file("setup/production/liberty.xml"));
        shop.site().write(shipped.substring(0, shipped.indexOf("<resourceAdapter")).replace("9080", "-1") + """
                  <include location="${BACKSTOP_HOME}/setup/production/postgresql.xml"/>
                  <logging consoleLogLevel="INFO"/>
                  <enterpriseApplication location="${BACKSTOP_HOME}/billing.ear">
                    <resourceAdapter id="backstop">
                      <properties.billing.backstop hostName="127.0.0.1" port="%1$d" queueManager="QM1"/>
                    </resourceAdapter>
                  </enterpriseApplication>
                  <jmsConnectionFactory id="out" jndiName="jms/out">
                    <properties.billing.backstop hostName="127.0.0.1" port="%1$d" queueManager="QM1"/>
                  </jmsConnectionFactory>
                  <jmsActivationSpec id="billing/clerk/Clerk"><properties.billing.backstop/></jmsActivationSpec>
                </server>""".formatted(mqPort), Liberty.SERVER + "server.xml");
    }

    @Override
    String startCommand() {
        return "bash \"$LIBERTY\"/bin/server run shop";
    }

    @Override
    String startedWithErrors() {
        return "CWWKF0011I";
    }

    @Override
    void redeploy(Installation shop, AdapterEar ear, ServerProcess server) throws IOException {
        server.awaitOutput("CWWKZ0001I");
        ear.writeForLiberty();
        server.awaitOutput("CWWKZ0003I");
    }
}
