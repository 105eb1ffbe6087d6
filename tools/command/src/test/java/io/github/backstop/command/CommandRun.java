// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/** One run of the command in this JVM. */
record CommandRun(int exitCode, String out, String err) {

    static CommandRun of(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = Backstop.run(new PrintStream(out), new PrintStream(err), arguments);
        return new CommandRun(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    static CommandRun on(EmbeddedQueueManager manager, String line) {
        return of((line + " --address=127.0.0.1(" + manager.port() + ")").split(" "));
    }

    String mqsc() {
        return out.lines().filter(line -> line.startsWith(" ") && !line.contains(" CHANNEL("))
                .collect(Collectors.joining("\n"));
    }
}
