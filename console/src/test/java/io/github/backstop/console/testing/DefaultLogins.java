// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.console.security.Logins;
import io.github.backstop.fleet.journal.Journal;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Properties;
import java.util.UUID;
import javax.management.MBeanServerFactory;

/** The logins of a server with default settings. Its journal is closed, so they are kept in memory. */
public final class DefaultLogins {

    public static final Logins INSTANCE = new Logins(new Properties(), closedJournal(), InstantSource.system());

    private DefaultLogins() {
    }

    public static Journal closedJournal() {
        Properties system = new Properties();
        system.setProperty("backstop.journal.directory", Path.of("target", "journal" + UUID.randomUUID()).toString());
        system.setProperty("backstop.journal.dataSource", "jdbc/none");
        Journal journal = Journal.start(system, MBeanServerFactory.newMBeanServer());
        journal.close();
        return journal;
    }
}
