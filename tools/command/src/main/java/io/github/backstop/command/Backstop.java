// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import com.ibm.mq.MQException;
import io.github.backstop.cli.CommandTree;
import io.github.backstop.command.doctor.DoctorCommand;
import io.github.backstop.command.internal.client.Client;
import io.github.backstop.command.internal.client.InstallClientCommand;
import io.github.backstop.dlq.ClientLocale;
import io.github.backstop.dlq.DlqCommand;
import io.github.backstop.migration.MigrateCommand;
import io.github.backstop.qmgr.QueueManagerCommand;
import io.github.backstop.ra.builder.OverlayCommand;
import java.io.PrintStream;

/** The {@code backstop} command. */
public final class Backstop {
    private static final boolean HAS_CLIENT = Client.JAKARTA.isOnClassPath();

    private Backstop() {
    }

    public static void main(String[] arguments) {
        // the commands report each failure once; IBM's client would also print it, and leave a log file behind
        if (HAS_CLIENT) {
            MQException.log = null;
        }
        System.getProperties().putIfAbsent("com.ibm.msg.client.commonservices.log.status", "OFF");
        ClientLocale.useEnglishCaseRules();
        System.exit(run(System.out, System.err, arguments));
    }

    static int run(PrintStream out, PrintStream err, String... arguments) {
        return new CommandTree("backstop", System.in, System.getenv(), System.console())
                .add(HAS_CLIENT ? new PutCommand() : MissingClientCommand.named("put")).add(new ExplainCommand())
                .add(HAS_CLIENT ? new DoctorCommand() : MissingClientCommand.named("doctor"))
                .add(HAS_CLIENT ? new DlqCommand() : MissingClientCommand.named("dlq"))
                .add(new MigrateCommand()).add(new OverlayCommand()).add(new InstallClientCommand())
                .add(new QueueManagerCommand()).add(new CompletionCommand()).execute(out, err, arguments);
    }
}
