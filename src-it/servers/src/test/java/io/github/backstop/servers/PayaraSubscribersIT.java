// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.util.List;
import org.junit.jupiter.api.Test;

class PayaraSubscribersIT extends SubscribersContract {

    private final Payara payara = new Payara();

    @Override
    int install(List<String> properties) {
        server = payara.launch(site);
        site.write("AS_ADMIN_USERPASSWORD=" + PASSWORD, "user.password");
        payara.configure(site, site.write("""
                create-system-properties %s
                create-file-user --passwordfile user.password --groups backstop-operator %s
                create-resource-adapter-config --property hostName=127.0.0.1:port=%d backstop
                deploy backstop.rar
                deploy backstop-no-rar.ear
                deploy bank.jar
                """.formatted(String.join(":", properties), USER, site.mqPort()), "commands.asadmin"));
        return payara.httpPort();
    }

    private void run(String commands) {
        payara.configure(site, site.write(commands + "\n", "commands.asadmin"));
    }

    @Test
    void aSlowSubscriberOutlastsApplyAndRestart() throws Exception {
        try (SlowSubscriber subscriber = new SlowSubscriber(site, payara.httpPort())) {
            subscriber.writeModule("listenerPortJndi=lp/slow");
            run("create-admin-object --raname backstop --restype io.github.backstop.ra.ListenerPortSettings "
                    + "--property maximumRetries=5 lp/slow\ndeploy slow.jar");
            subscriber.outlastsApplyAndRestart(value ->
                    run("set resources.admin-object-resource.lp/slow.property.maximumRetries=" + value));
            run("undeploy slow");
        }
    }
}
