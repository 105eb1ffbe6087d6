// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;

/** Keeps its application from being deployed, in a way that no scan of the archive can foresee. */
@Singleton
@Startup
public class FailingStartBean {

    @PostConstruct
    void start() {
        throw new IllegalStateException("this build cannot start");
    }
}
