// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import io.github.backstop.cli.ExitCode;
import io.github.backstop.common.log.SafeText;
import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.formats.text.TextFormat;
import io.github.backstop.formats.text.TextReader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows what a privacy file leaves of a text, with the code that the servers use. */
@Command(name = "try-masks", mixinStandardHelpOptions = true, description = {
    "Show a sample text as a privacy file masks it.",
    "Connects to nothing. Warnings about the rules go to standard error."})
final class TryMasksCommand implements Callable<Integer> {
    private static final TextFormat SAMPLE =
            new TextFormat("a sample", 16 * TextFormat.MIB, 16 * TextFormat.MIB, "", false);

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "RULES", description = "The file for backstop.privacy.file.")
    private Path rules;

    @Parameters(index = "1", arity = "0..1", paramLabel = "SAMPLE",
            description = "A file with a body or an exception's text. Default: standard input.")
    private Path sample;

    @Override
    public Integer call() {
        Privacy privacy;
        try {
            privacy = Privacy.of(rules);
        } catch (IOException | IllegalArgumentException unusable) {
            return refuse(rules + " cannot be used, so a server would mask everything", unusable);
        }
        privacy.warnings().forEach(warning -> spec.commandLine().getErr().println(SafeText.line(warning)));
        try (TextReader reader = sample == null ? TextReader.of(System.in, "standard input", SAMPLE)
                : TextReader.open(sample, SAMPLE)) {
            privacy.text(reader.readRemaining()).lines().map(SafeText::line)
                    .forEach(spec.commandLine().getOut()::println);
            return ExitCode.DONE.number();
        } catch (IOException unreadable) {
            return refuse("the sample cannot be read", unreadable);
        }
    }

    private int refuse(String what, Exception why) {
        spec.commandLine().getErr().println(SafeText.line(what + ": "
                + (why instanceof NoSuchFileException ? "there is no file " : "") + why.getMessage()));
        return ExitCode.USAGE.number();
    }
}
