// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import com.ibm.mq.MQException;
import io.github.backstop.cli.CommandTree;
import io.github.backstop.command.client.Client;
import io.github.backstop.command.client.Extras;
import io.github.backstop.command.client.InstallClientCommand;
import io.github.backstop.command.doctor.DoctorCommand;
import io.github.backstop.command.install.InstallCommand;
import io.github.backstop.description.render.RenderCommand;
import io.github.backstop.dlq.ClientLocale;
import io.github.backstop.dlq.DlqCommand;
import io.github.backstop.migration.MigrateCommand;
import io.github.backstop.qmgr.QueueManagerCommand;
import io.github.backstop.ra.builder.OverlayCommand;
import java.io.PrintStream;
import java.util.Set;

/** The {@code backstop} command. */
public final class Backstop {
    private static final boolean HAS_CLIENT = Client.JAKARTA.isOnClassPath();
    private static final Set<String> CLIENT_COMMANDS = Set.of("put", "doctor", "dlq");
    private static final String CLIENT_LOG = "com.ibm.msg.client.commonservices.log.";
    private static final String CLIENT_CONFIGURATION = "com.ibm.msg.client.config.location";

    private Backstop() {
    }

    public static void main(String[] arguments) {
        turnClientLogOff(); // first, because the client reads its properties when its first class is initialized
        if (HAS_CLIENT) {
            MQException.log = null; // the commands report each failure once; the client would also print it
        }
        ClientLocale.useEnglishCaseRules();
        System.exit(run(System.out, System.err, arguments));
    }

    /** IBM's client would leave mqjms.log.0 in the working directory. A user who configures its log still gets it. */
    private static void turnClientLogOff() {
        if (System.getProperties().stringPropertyNames().stream()
                .noneMatch(name -> name.startsWith(CLIENT_LOG) || name.equals(CLIENT_CONFIGURATION))) {
            System.setProperty(CLIENT_LOG + "status", "OFF");
        }
    }

    static int run(PrintStream out, PrintStream err, String... arguments) {
        if (arguments.length > 0 && CLIENT_COMMANDS.contains(arguments[0])) {
            Extras.missingBouncyCastle().ifPresent(err::println);
        }
        return new CommandTree()
                .add(HAS_CLIENT ? new PutCommand() : MissingClientCommand.named("put")).add(new ExplainCommand())
                .add(HAS_CLIENT ? new DoctorCommand() : MissingClientCommand.named("doctor"))
                .add(HAS_CLIENT ? new DlqCommand(() -> HistoryReport.open(System.getenv(), err::println))
                        : MissingClientCommand.named("dlq"))
                .add(HAS_CLIENT ? new MigrateCommand() : MissingClientCommand.named("migrate"))
                .add(HAS_CLIENT ? new RenderCommand() : MissingClientCommand.named("render"))
                .add(HAS_CLIENT ? new InstallCommand() : MissingClientCommand.named("install"))
                .add(new OverlayCommand()).add(new InstallClientCommand())
                .add(new TryMasksCommand())
                .add(new QueueManagerCommand()).add(new CompletionCommand()).execute(out, err, arguments);
    }
}
