// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Runs one operator command as a request to the console's API. */
final class OperatorCommand implements Callable<Integer> {
    private static final String QUEUE_WORK_HELP = "VERB is browse, export, import, copy, move or delete. export writes "
            + "to standard output and import reads standard input. copy and move need a TARGET. delete needs --id or "
            + "--most.";

    private final Verb verb;
    private final InputStream in;
    private final Console prompt;
    private final ConsoleOptions console;
    private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this);

    OperatorCommand(Verb verb, InputStream in, Map<String, String> environment, Console prompt) {
        this.verb = verb;
        this.in = in;
        this.prompt = prompt;
        console = new ConsoleOptions(environment);
    }

    CommandSpec spec() {
        spec.name(verb.toString()).mixinStandardHelpOptions(true).usageMessage().description(verb.meaning());
        // an alias may set --url or --user and its caller override them; VerbOption refuses its own repetitions
        spec.parser().overwrittenOptionsAllowed(true);
        spec.addMixin("console", CommandSpec.forAnnotatedObject(console));
        spec.addOption(OptionSpec.builder("--json").type(boolean.class).description("Print JSON.").build());
        verb.options().forEach(option -> spec.addOption(option.spec()));
        spec.addPositional(PositionalParamSpec.builder().index("0..*").arity("0..*").type(List.class)
                .auxiliaryTypes(String.class).hidden(true).build());
        spec.usageMessage().customSynopsis("${COMMAND-FULL-NAME} [OPTIONS] " + (verb.takes(0) ? "" : verb.operands()));
        if (verb == Verb.QUEUE_WORK) {
            spec.usageMessage().description(verb.meaning(), QUEUE_WORK_HELP);
        }
        return spec;
    }

    @Override
    public Integer call() throws InterruptedException {
        try {
            return send(spec.commandLine().getParseResult()).number();
        } catch (UsageException invalid) {
            throw new ParameterException(spec.commandLine(), invalid.getMessage(), invalid);
        }
    }

    private ExitCode send(ParseResult parsed) throws InterruptedException {
        boolean json = parsed.matchedOptionValue("--json", false);
        ApiRequest request = ApiRequest.of(verb, parsed, json);
        byte[] input = request.importing() ? input() : new byte[0];
        PrintWriter err = spec.commandLine().getErr();
        ConsoleClient client = console.client(prompt, err);
        try (WaitNotice notice = new WaitNotice(err, verb + ": waiting for the server")) {
            return report(console.url(), verb.changes() ? client.post(request.path(), json, input)
                    : client.get(request.path(), json));
        } catch (IOException unreachable) {
            err.println("no console answers at " + console.url() + ": " + unreachable);
            return ExitCode.UNREACHABLE;
        }
    }

    private byte[] input() {
        try {
            return in.readAllBytes();
        } catch (IOException unreadable) {
            throw new UsageException("the standard input cannot be read: " + unreadable);
        }
    }

    private ExitCode report(URI url, HttpResponse<String> answer) {
        PrintWriter err = spec.commandLine().getErr();
        String text = answer.body().stripTrailing();
        return switch (answer.statusCode()) {
            case 200 -> {
                spec.commandLine().getOut().println(text);
                yield ExitCode.DONE;
            }
            case 401 -> {
                err.println("the console at " + url + " does not let this user in: unknown, another password, or in "
                        + "neither of the groups backstop-viewer and backstop-operator");
                yield ExitCode.NOT_LOGGED_IN;
            }
            case 400, 403, 404, 409 -> {
                err.println(text.isEmpty() || text.startsWith("<") ? "the server answered " + answer.statusCode()
                        + " at " + url : text);
                yield answer.statusCode() == 400 ? ExitCode.USAGE : ExitCode.REFUSED;
            }
            default -> {
                err.println("the server answered " + answer.statusCode() + " at " + url + "; is the console there?");
                yield ExitCode.UNREACHABLE;
            }
        };
    }
}
