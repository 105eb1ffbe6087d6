// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.Map;

/** Runs the operator commands without a terminal. */
record Commands(InputStream in, PrintStream out, PrintStream err, Map<String, String> environment) {

    public static void main(String[] arguments) {
        System.exit(new CommandTree().execute(System.out, System.err, arguments));
    }

    ExitCode run(String... arguments) {
        int code = new CommandTree(in, environment, null).execute(out, err, arguments);
        return Arrays.stream(ExitCode.values()).filter(known -> known.number() == code).findFirst().orElseThrow();
    }
}
