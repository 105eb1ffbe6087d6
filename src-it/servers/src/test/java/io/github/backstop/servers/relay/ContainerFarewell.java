// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.relay;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.jms.JMSContext;

/** Has the container's transaction, as by default. */
@Singleton
@Startup
public class ContainerFarewell extends Farewell {
    private JMSContext kept;

    @PostConstruct
    void open() {
        kept = factory.createContext();
    }

    @PreDestroy
    void leave() {
        outliveTheAdapter();
        send("new session");
        send(kept, "kept session");
    }
}
