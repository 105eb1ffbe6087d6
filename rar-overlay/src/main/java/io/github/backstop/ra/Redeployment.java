// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.platform.BeanName;
import io.github.backstop.platform.PayaraInstance;
import io.github.backstop.port.explain.Remedy;
import io.github.backstop.port.status.Fault;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.Optional;

/** How an administrator has a bean activated again that its server has forgotten. */
final class Redeployment {
    private static final String INSTEAD = "deploy the application again";
    private static final String LIST = "asadmin list-applications";

    private Redeployment() { }

    /** With the command, where the server is known and tells the application's name. */
    static Fault of(MessageEndpointFactory factory) {
        if (!BeanName.isOnPayara()) {
            return new Fault("", INSTEAD);
        }
        Optional<String> application = PortNames.bean(factory).application();
        String name = PayaraInstance.name(System.getProperties()).map(instance -> "--target " + instance + " ")
                .orElse("") + application.orElse("APPLICATION");
        Remedy enable = Remedy.run("asadmin enable " + name);
        if (application.isEmpty()) {
            enable = enable.and(" ", Remedy.of("(its name: " + LIST + ")").withStep("this shows its name:", LIST));
        }
        return new Fault("", Remedy.of(INSTEAD + ":", "asadmin disable " + name)).then(enable);
    }
}
