// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.render;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.application.Verdict;
import io.github.backstop.description.archive.FileFailure;
import io.github.backstop.description.file.DescriptionFile;
import io.github.backstop.description.file.InvalidDescriptionException;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.resolve.Installations;
import io.github.backstop.description.write.ProductionQueues;
import io.github.backstop.description.write.VerdictLines;
import io.github.backstop.formats.internal.BuildVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code render} command. It returns 1 if the files were not written, or if an application cannot start. */
@Command(name = "render", mixinStandardHelpOptions = true, versionProvider = RenderCommand.Version.class,
        description = {"Validate backstop.yaml, and write each server's own files and the MQSC.",
            "Also converts the applications, and gives a verdict for each. It needs no server, queue manager or "
                    + "password. The exit code is 1 if the file is invalid, or an application cannot start."})
public final class RenderCommand implements Callable<Integer> {
    private static final int FAILED = 1;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "OUTPUT", description = "The directory to write to.")
    private Path directory;

    @Option(names = "--file", paramLabel = "FILE", description = "The description. Default: backstop.yaml.")
    private Path file = Path.of(DescriptionFile.NAME);

    @Option(names = "--server", paramLabel = "NAME", converter = ServerName.class, description = "payara, wildfly or "
            + "liberty: give the verdicts and the exit code for this server alone. Default: all.")
    private TargetServer server;

    @Override
    public Integer call() {
        try {
            return render(Installations.of(DescriptionFile.read(file),
                    server == null ? TargetServer.ALL : Set.of(server)));
        } catch (InvalidDescriptionException e) {
            error("BSTP2422E " + file + " cannot be used. Nothing is written. Correct these lines:");
            e.getMessage().lines().forEach(this::error);
        } catch (IOException | InvalidPathException e) {
            error("BSTP0524E " + directory + ": cannot be written: " + FileFailure.text(e)
                    + ". The output is incomplete. Fix that cause, or choose another directory");
        } catch (OutOfMemoryError e) {
            // Each file is within its limit, but not their sum. What was read is garbage by now.
            error("BSTP2422E " + file + ": its applications do not fit the heap limit of "
                    + (Runtime.getRuntime().maxMemory() >> 20) + " MiB. The output is incomplete. Raise the limit with "
                    + "-Xmx");
        }
        return FAILED;
    }

    private int render(Installation plan) throws IOException {
        Set<TargetServer> servers = server == null ? plan.namespace().servers() : Set.of(server);
        if (!plan.namespace().servers().containsAll(servers)) {
            error("BSTP2422E " + file + " has edition: " + plan.namespace() + ", which does not run on " + server
                    + ". Nothing is written. Change the edition, or render for another server");
            return FAILED;
        }
        Rendering rendering = new Rendering(plan, directory, archive -> error("BSTP0720I converting " + archive));
        rendering.write();
        int ports = plan.ports().size();
        print("BSTP0522I " + file + ": " + ports + (ports == 1 ? " listener port" : " listener ports") + ", written to "
                + directory + ". The MQSC is " + directory.resolve(ProductionQueues.FILE));
        rendering.leftOver().forEach(archive -> print("BSTP2423W " + archive + " belongs to no application of " + file
                + ". Delete it, so that nobody deploys it"));
        plan.applications().stream().filter(one -> one.archive().isEmpty()).forEach(one -> print("BSTP2411I not "
                + "checked for " + one.name() + ": anything, as it has no archive. Pack the files of "
                + directory.resolve("descriptors").resolve(one.name())
                + " into it, and set its env-entry values"));
        VerdictLines.of(plan, servers).forEach(this::print);
        return plan.verdicts().stream().anyMatch(verdict -> servers.contains(verdict.server())
                && verdict.result() == Verdict.Result.CANNOT_START) ? FAILED : 0;
    }

    private void print(String line) {
        print(spec.commandLine().getOut(), line);
    }

    private void error(String line) {
        print(spec.commandLine().getErr(), line);
    }

    /** File names may hold control characters, which a terminal would act on. */
    private static void print(PrintWriter to, String line) {
        to.println(SafeText.line(line));
        to.flush();
    }

    static final class ServerName implements CommandLine.ITypeConverter<TargetServer> {
        @Override
        public TargetServer convert(String name) {
            return TargetServer.ALL.stream().filter(one -> one.toString().equalsIgnoreCase(name)).findFirst()
                    .orElseThrow(() -> new CommandLine.TypeConversionException(name + " is not payara, wildfly or "
                            + "liberty"));
        }
    }

    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"Backstop " + BuildVersion.text()};
        }
    }
}
