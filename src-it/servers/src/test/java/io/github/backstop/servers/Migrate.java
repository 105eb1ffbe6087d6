// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.migration.MigrateCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;

/** Runs {@code migrate} for an application that need not start on every kind of server. */
final class Migrate {
    private Migrate() { }

    static void run(String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int exit = new CommandLine(new MigrateCommand()).setOut(out).setErr(out).execute(arguments);

        assertThat(text.toString()).contains("BSTP0522I").doesNotContain("BSTP0523E", "BSTP0524E");
        assertThat(exit).as(text::toString).isEqualTo(text.toString().contains("cannot start without them") ? 1 : 0);
    }
}
