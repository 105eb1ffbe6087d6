// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;

/** {@code java -jar backstop-migration.jar <WebSphere profile> <directory to write to>}. */
public final class Main {
    static final int USAGE = 1;
    static final int UNREADABLE = 2;
    static final int NOT_WRITTEN = 3;

    private Main() { }

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments), System.out, System.err));
    }

    /** @return 1: wrong arguments, or an application cannot start; 2: the cell cannot be read; 3: not written */
    static int run(List<String> arguments, PrintStream out, PrintStream err) {
        return new CommandLine(new MigrateCommand(UNREADABLE, NOT_WRITTEN)).setExpandAtFiles(false)
                .setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true))
                .setParameterExceptionHandler((wrong, given) -> {
                    err.println("BSTP0520E usage: java -jar backstop-migration.jar [--ear FILE]... [--json] "
                            + "[--target jakarta|javax] [--profile production] CELL OUTPUT: "
                            + wrong.getMessage());
                    return USAGE;
                }).execute(arguments.toArray(String[]::new));
    }
}
