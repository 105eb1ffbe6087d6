// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Help;

/** The tasks by which {@code --help} lists the commands. */
enum CommandGroup {
    FIRST("Start here", "qmgr put ports start explain doctor check failure-groups resend-failed"),
    PORTS("Watch and control ports",
            "show events stop start-everywhere stop-everywhere apply servers fleet retire try-now dismiss-outage"),
    ONE_MESSAGE("Handle one message of a port", "messages message move skip delete resend"),
    WAITING("Handle retrying messages", "waiting retry-waiting move-waiting"),
    SEARCH("Find messages", "search failed-messages failed-message download export-failed search-cancel"),
    BULK("Move, edit or delete failed messages",
            "move-failed delete-failed restore edit-resend jobs job job-cancel job-resume job-undo job-original"),
    DEAD_LETTERS("Handle dead letters and queues",
            "dead-letters dead-letter redrive redrive-all redrive-state redrive-cancel queue-work dlq"),
    HISTORY("Read or erase the history", "history erase-history journal"),
    SETUP("Set up and test", "test-webhook try-masks migrate render install overlay install-client completion");

    private final String heading;
    private final String commands;

    CommandGroup(String heading, String commands) {
        this.heading = heading;
        this.commands = commands;
    }

    /** Leaves out a group whose commands the program lacks. Commands of no group come last. */
    static String commandList(Help help) {
        Map<String, Help> remaining = new LinkedHashMap<>(help.subcommands());
        StringBuilder text = new StringBuilder();
        for (CommandGroup group : values()) {
            Map<String, Help> members = new LinkedHashMap<>();
            Stream.of(group.commands.split(" ")).filter(remaining::containsKey)
                    .forEach(name -> members.put(name, remaining.remove(name)));
            text.append(section(help, group.heading, members));
        }
        return text.append(section(help, "Other commands", remaining)).toString();
    }

    private static String section(Help help, String heading, Map<String, Help> commands) {
        return commands.isEmpty() ? "" : help.createHeading("%n%s:%n", heading) + help.commandList(commands);
    }
}
