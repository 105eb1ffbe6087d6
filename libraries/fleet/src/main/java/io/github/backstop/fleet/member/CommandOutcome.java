// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.member.CommandRows.Answer;
import io.github.backstop.fleet.ports.CommandEffect;
import io.github.backstop.fleet.ports.PortRefusedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * What came of a command for one port.
 *
 * @param done whether every server that answers has carried it out
 * @param text names each server with what it did
 */
public record CommandOutcome(boolean done, String text) {
    private static final int MOST_NAMED = 10;

    /** @param asked the number of servers that were sent the command */
    static CommandOutcome of(String port, List<Answer> answers, int asked, String closing) {
        Map<String, List<String>> trouble = new TreeMap<>();
        Map<CommandEffect, List<String>> states = new TreeMap<>(Comparator.comparing(CommandEffect::text));
        List<String> gone = new ArrayList<>();
        for (Answer answer : answers) {
            String server = answer.server().name();
            if (answer.result().isPresent()) {
                CommandRows.Result result = answer.result().get();
                result.effect().map(effect -> states.computeIfAbsent(effect, any -> new ArrayList<>()))
                        .orElseGet(() -> trouble.computeIfAbsent(result.text(), any -> new ArrayList<>())).add(server);
            } else if (answer.server().answers()) {
                trouble.computeIfAbsent("no answer yet; the command stands", any -> new ArrayList<>()).add(server);
            } else {
                gone.add(server);
            }
        }
        StringJoiner text = new StringJoiner(" ");
        trouble.forEach((why, servers) -> text.add("Not done on " + names(servers) + ": " + why + "."));
        if (answers.size() < asked) {
            text.add("A later command has replaced this one on " + (asked - answers.size()) + " of " + asked
                    + " servers.");
        }
        states.forEach((effect, servers) -> text.add(port + " is now " + effect.text(" on " + names(servers)) + "."));
        if (!gone.isEmpty()) {
            text.add("Gone, and not reached: " + names(gone) + ".");
        }
        return new CommandOutcome(trouble.isEmpty() && answers.size() == asked && !states.isEmpty(),
                text.add(closing).toString().strip());
    }

    private static String names(List<String> servers) {
        int listed = Math.min(servers.size() - 1, MOST_NAMED);
        int rest = servers.size() - listed;
        return listed == 0 ? servers.get(0) : String.join(", ", servers.subList(0, listed)) + " and "
                + (rest == 1 ? servers.get(listed) : rest + " more");
    }

    /** Returns the text, or throws it as a refusal. */
    public String require() {
        if (!done) {
            throw new PortRefusedException(text);
        }
        return text;
    }
}
