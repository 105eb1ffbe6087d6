// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.builder;

import picocli.CommandLine;

/** Runs {@link OverlayCommand} for the builder's own jar. Its exit codes are 1 for wrong usage and 2 for a refusal. */
final class StandaloneCommand {
    private StandaloneCommand() { }

    static int run(String... arguments) {
        CommandLine command = new CommandLine(new OverlayCommand()).setExpandAtFiles(false);
        int code = command.setParameterExceptionHandler((wrong, given) -> {
            command.getErr().println("BSTP0530E usage: " + wrong.getMessage());
            command.usage(command.getErr());
            return CommandLine.ExitCode.USAGE;
        }).execute(arguments);
        return switch (code) {
            case CommandLine.ExitCode.OK -> 0;
            case CommandLine.ExitCode.USAGE -> 1;
            default -> 2;
        };
    }
}
