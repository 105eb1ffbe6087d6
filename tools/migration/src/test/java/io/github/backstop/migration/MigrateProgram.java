// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine;

/** {@code backstop migrate}, without the modules of the other commands. */
final class MigrateProgram {
    private MigrateProgram() { }

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments), System.out, System.err));
    }

    static int run(List<String> arguments, PrintStream out, PrintStream err) {
        return new CommandLine(new MigrateCommand()).setOut(new PrintWriter(out, true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(err, true, StandardCharsets.UTF_8)).execute(arguments.toArray(String[]::new));
    }
}
