// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import io.github.backstop.dlq.file.MessageFileFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The queue commands. Each declares only the options that affect it, so any other is refused. */
final class MessageCommands {
    private static final String ID = "Only the message with this id (ID:...).";

    private MessageCommands() { }

    abstract static class WithJson extends MessageCommand {
        @Option(names = "--json", description = "Print the result as JSON.")
        private boolean json;

        @Override
        boolean json() {
            return json;
        }
    }

    abstract static class WithId extends WithJson {
        @Option(names = "--id", paramLabel = "ID", description = ID)
        String id;
    }

    abstract static class WithTarget extends WithId {
        @Parameters(index = "1", paramLabel = "TARGET", description = "Queue to put the messages on.")
        private String target;

        @Override
        QueueWork work() {
            return workOn(id, target, 0);
        }
    }

    @Command(name = "browse", description = "Show the descriptor, headers and body of each message.")
    static final class Browse extends WithId {
        private static final int LARGEST_BODY = 999_999_999;

        @Option(names = "--body", paramLabel = "N", defaultValue = "256",
                description = "Bytes of each body to show. Default: ${DEFAULT-VALUE}.")
        private int body;

        @Override
        QueueWork work() {
            return workOn(id, "", Math.min(body, LARGEST_BODY));
        }
    }

    @Command(name = "export", description = "Write messages to standard output, leaving them on the queue.")
    static final class Export extends MessageCommand {
        @Option(names = "--id", paramLabel = "ID", description = ID)
        private String id;

        @Option(names = "--format", paramLabel = "FORMAT", defaultValue = "backstop",
                description = "backstop (the default) or dmpmqmsg.")
        private String format;

        @Override
        QueueWork work() {
            return workOn(id, "", 0).withFormat(MessageFileFormat.of(format));
        }

        @Override
        boolean json() {
            return false;
        }
    }

    @Command(name = "import", description = "Put the messages of an export or dmpmqmsg file from standard input.")
    static final class Import extends WithJson {
        @Override
        QueueWork work() {
            return workOn(null, "", 0);
        }
    }

    @Command(name = "copy", description = "Copy messages, with their context, to another queue.")
    static final class Copy extends WithTarget { }

    @Command(name = "move", description = "Move messages unchanged.", footer = MqCommand.HISTORY)
    static final class Move extends WithTarget {
        @Mixin
        private BatchOption batch;

        @Override
        QueueWork work() {
            return batch.given ? super.work().inBatches() : super.work();
        }
    }

    @Command(name = "delete", description = "Delete messages permanently. Requires --id or --most.",
            footer = MqCommand.HISTORY)
    static final class Delete extends WithId {
        @Mixin
        private BatchOption batch;

        @Override
        QueueWork work() {
            QueueWork work = workOn(id, "", 0);
            return batch.given ? work.inBatches() : work;
        }
    }
}
