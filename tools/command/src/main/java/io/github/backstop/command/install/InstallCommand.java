// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.install;

import io.github.backstop.cli.ExitCode;
import io.github.backstop.command.client.Distribution;
import io.github.backstop.common.log.SafeText;
import io.github.backstop.description.file.DescriptionFile;
import io.github.backstop.description.install.InstallOptions;
import io.github.backstop.description.install.Installer;
import io.github.backstop.description.install.PreparedRelease;
import io.github.backstop.description.install.Secrets;
import io.github.backstop.description.install.ServerKind;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerDriver;
import io.github.backstop.description.server.ServerLocation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Brings one server to its description. */
@Command(name = "install", mixinStandardHelpOptions = true,
        customSynopsis = "backstop install [OPTIONS] SERVER [DIRECTORY] [-- START_OPTION...]", description = {
            "Bring one server to what backstop.yaml describes.",
            "Run it on the server's host, as the server's user."})
public final class InstallCommand implements Callable<Integer> {
    private static final int USUAL_WAIT_SECONDS = 180;

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "SERVER", description = "payara, wildfly or liberty.")
    private ServerKind kind;

    @Parameters(index = "1..*", paramLabel = "DIRECTORY", description = "The server's directory, which Liberty needs. "
            + "After --, the options of WildFly's standalone.sh.")
    private List<String> operands = List.of();

    @Option(names = "--file", paramLabel = "FILE", defaultValue = "backstop.yaml",
            description = "The description, with secrets.env beside it. Default: ${DEFAULT-VALUE}.")
    private Path file;

    @Option(names = "--dry-run", description = "Show each change and what it interrupts, and change nothing.")
    private boolean dryRun;

    @Option(names = "--previous", description = "Go back to the installation before the last. Secrets stay.")
    private boolean previous;

    @Option(names = "--overwrite", description = "Let the file win where both it and the server have changed.")
    private boolean overwrite;

    @Option(names = "--reset", paramLabel = "NAME",
            description = "Give up what was changed on the server for this object. May be repeated.")
    private List<String> reset = List.of();

    @Option(names = "--change-subscription", description = "Confirm that a durable subscription is left behind.")
    private boolean changeSubscription;

    @Option(names = "--wait", paramLabel = "SECONDS", defaultValue = "" + USUAL_WAIT_SECONDS,
            description = "How long the ports may take once all is deployed. Default: ${DEFAULT-VALUE}.")
    private int waitSeconds;

    @Mixin
    private final ConsoleLogin login = new ConsoleLogin();

    private Secrets secrets = Secrets.NONE;

    @Override
    public Integer call() throws InterruptedException {
        if (waitSeconds < 1) {
            throw new ParameterException(spec.commandLine(), "--wait must be 1 or more");
        }
        try {
            if (previous) {
                goBack();
            } else {
                install();
            }
            return ExitCode.DONE.number();
        } catch (RefusedException | IOException failure) {
            print(spec.commandLine().getErr(), failure instanceof FileSystemException || failure.getMessage() == null
                    ? failure.toString() : failure.getMessage());
            return ExitCode.REFUSED.number();
        }
    }

    private void install() throws IOException, InterruptedException, RefusedException {
        DescriptionFile description = DescriptionFile.read(file);
        secrets = Secrets.of(description, System.getenv());
        if (!dryRun) {
            Secrets.makePrivate(description).ifPresent(this::say);
        }
        secrets.warnings().forEach(this::say);
        Installer installer = installer();
        Path deploy = Distribution.own().orElseThrow(() -> new RefusedException("This command is not part of a "
                + "distribution, so it has no adapter to install.")).home().resolve("deploy");
        try (PreparedRelease prepared = new PreparedRelease(kind, deploy, this::say)) {
            installer.install(prepared.of(description, secrets), secrets.variables());
        }
    }

    /** The file only gives the login here. It may be the reason for going back. */
    private void goBack() throws IOException, InterruptedException, RefusedException {
        try {
            secrets = Secrets.of(DescriptionFile.read(file), System.getenv());
        } catch (IOException | RefusedException unusable) {
            say(file + " cannot be used, so it gives no login to the console.");
        }
        installer().installPrevious();
    }

    private Installer installer() throws IOException, InterruptedException, RefusedException {
        Optional<String> directory = operands.stream().findFirst().filter(word -> !word.startsWith("-"));
        ServerDriver driver = kind.driver(new ServerLocation(directory.map(Path::of),
                operands.subList(directory.isPresent() ? 1 : 0, operands.size()), System.getenv(), this::say));
        return new Installer(driver, login.console(driver, secrets.operatorPassword(), System.getenv()),
                new InstallOptions(dryRun, overwrite, Set.copyOf(reset), changeSubscription,
                        Duration.ofSeconds(waitSeconds), Duration.ofSeconds(USUAL_WAIT_SECONDS)), this::say);
    }

    private void say(String text) {
        print(spec.commandLine().getOut(), text);
    }

    private void print(PrintWriter writer, String text) {
        secrets.hiddenIn(text).lines().map(SafeText::line).forEach(writer::println);
    }
}
