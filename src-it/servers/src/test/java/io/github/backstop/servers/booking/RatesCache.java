// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import java.nio.file.Files;
import java.nio.file.Path;

/** Fails its application's start while a file is in the installation. */
@Singleton
@Startup
public class RatesCache {
    public static final String DOWN = "rates-down";
    public static final String FAILURE = "the rates service does not answer";

    @PostConstruct
    void load() {
        if (Files.exists(Path.of(System.getenv("BACKSTOP_HOME"), DOWN))) {
            throw new IllegalStateException(FAILURE);
        }
    }
}
