// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import io.github.backstop.formats.internal.BuildVersion;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** The operator commands, with the conventions that all subcommands share. */
public final class CommandTree {
    private static final int HELP_WIDTH = 100;

    private final CommandLine root;
    private final Map<String, String> environment;
    private PrintStream rawOut;

    /** Creates the operator commands, with this process's input, environment and terminal. */
    public CommandTree() {
        this(System.in, System.getenv(), System.console());
    }

    /** {@code prompt} is null when there is no terminal. */
    CommandTree(InputStream in, Map<String, String> environment, Console prompt) {
        CommandSpec spec = CommandSpec.create().name("backstop").mixinStandardHelpOptions(true);
        spec.usageMessage().description("Listener ports and poison-message handling for Jakarta EE and IBM MQ.")
                .synopsisSubcommandLabel("COMMAND").exitCodeListHeading("%nExit codes:%n")
                .exitCodeList(CommandLine.Model.UsageMessageSpec.keyValuesMap("0:Done", "1:Refused or failed",
                        "2:Invalid command line", "3:Not authenticated, or the queue manager refuses an authority",
                        "4:Console or queue manager not reachable"))
                .footer("%nRun 'backstop COMMAND --help' for the options of a command.");
        spec.usageMessage().commandListHeading("").sectionMap()
                .put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroup::commandList);
        root = new CommandLine(spec);
        this.environment = environment;
        for (Verb verb : Verb.values()) {
            root.addSubcommand(new OperatorCommand(verb, in, () -> rawOut, environment, prompt).spec());
        }
    }

    /** Adds an object that has picocli's annotations as a subcommand. */
    public CommandTree add(Object command) {
        root.addSubcommand(command);
        return this;
    }

    /** Runs the command that the arguments name, and returns its exit code. */
    public int execute(PrintStream out, PrintStream err, String... arguments) {
        rawOut = out;
        // JSON and exported messages are UTF-8 in every locale
        root.setOut(new PrintWriter(out, true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(err, true, StandardCharsets.UTF_8))
                .setExpandAtFiles(false).setCaseInsensitiveEnumValuesAllowed(true).setUsageHelpWidth(HELP_WIDTH)
                .setParameterExceptionHandler((invalid, given) -> refuse(invalid))
                .setExecutionStrategy(CommandTree::run);
        try {
            Optional<String> damage = DecodedInput.damage(arguments, environment);
            if (damage.isPresent()) {
                root.getErr().println(damage.get());
                return ExitCode.USAGE.number();
            }
            return root.execute(commandFirst(arguments));
        } finally {
            root.getOut().flush();
            root.getErr().flush();
        }
    }

    private static int run(ParseResult parsed) {
        CommandLine program = parsed.commandSpec().commandLine();
        if (parsed.asCommandLineList().stream().anyMatch(CommandLine::isVersionHelpRequested)) {
            program.getOut().println("Backstop " + BuildVersion.text());
            return ExitCode.DONE.number();
        }
        if (!parsed.hasSubcommand() && !parsed.isUsageHelpRequested()) {
            throw new ParameterException(program, "a command is missing");
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    /** Operator commands accept their options before the command name too. */
    private String[] commandFirst(String[] arguments) {
        int index = 0;
        while (index < arguments.length && arguments[index].startsWith("-")) {
            index += takesValue(arguments[index]) ? 2 : 1;
        }
        if (index >= arguments.length) {
            return Arrays.stream(arguments).filter(word -> word.startsWith("-") && !isSubcommandOption(word))
                    .toArray(String[]::new);
        }
        List<String> reordered = new ArrayList<>(List.of(arguments));
        reordered.add(0, reordered.remove(index));
        return reordered.toArray(String[]::new);
    }

    private boolean takesValue(String flag) {
        return flag.equals("--password") || subcommandOptions(flag).anyMatch(option -> option.arity().min() > 0);
    }

    private boolean isSubcommandOption(String flag) {
        return subcommandOptions(flag).anyMatch(option -> !option.usageHelp() && !option.versionHelp());
    }

    private Stream<OptionSpec> subcommandOptions(String flag) {
        return root.getSubcommands().values().stream()
                .flatMap(command -> Stream.ofNullable(command.getCommandSpec().optionsMap().get(flag)));
    }

    private static int refuse(ParameterException invalid) {
        CommandLine command = invalid.getCommandLine();
        command.getErr().println(describe(invalid));
        UnmatchedArgumentException.printSuggestions(invalid, command.getErr());
        // the help has nothing to say about a faulty file
        if (!(invalid.getCause() instanceof UsageException usage && usage.getCause() instanceof IOException)) {
            command.getErr().println("See '" + command.getCommandSpec().qualifiedName() + " --help'.");
        }
        return ExitCode.USAGE.number();
    }

    /** Names only the first unknown word, because the next one may be a password. */
    private static String describe(ParameterException invalid) {
        if (!(invalid instanceof UnmatchedArgumentException unmatched) || unmatched.getUnmatched().isEmpty()) {
            return invalid.getMessage();
        }
        String word = unmatched.getUnmatched().get(0).split("=", 2)[0];
        CommandLine command = invalid.getCommandLine();
        if (word.equals("--password")) {
            return "a password on the command line is seen by everybody on this machine; use --password-file";
        }
        if (word.startsWith("-")) {
            return command.getCommandName() + " has no option " + word;
        }
        return (command.getSubcommands().isEmpty() ? "unexpected argument " : "there is no command ") + word;
    }
}
