// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;

/** {@code backstop dlq}, without the modules of the other commands. */
final class DlqProgram {
    private DlqProgram() { }

    public static void main(String[] arguments) {
        ClientLocale.useEnglishCaseRules();
        System.exit(run(Terminal.system(), arguments));
    }

    static int run(Terminal terminal, String... arguments) {
        return new CommandLine(new DlqCommand(() -> Departures.UNTOLD))
                .setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8))
                .setExecutionStrategy(parsed ->
                        ((MqCommand) parsed.subcommand().commandSpec().userObject()).execute(terminal).code())
                .execute(arguments);
    }
}
