// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.util.List;
import java.util.StringJoiner;
import picocli.CommandLine.ParseResult;

/**
 * The API request for an operator command.
 *
 * @param path      with its query, relative to the console's URL
 * @param importing whether standard input is the request's body
 */
record ApiRequest(String path, boolean importing) {

    private static final List<String> QUEUE_WORK_OPERANDS = List.of("verb", "queue", "target");

    /** Throws {@link UsageException} for an operand or option that would have no effect. */
    static ApiRequest of(Verb verb, ParseResult parsed, boolean json) {
        List<String> operands = parsed.matchedPositionalValue(0, List.<String>of());
        if (!verb.takes(operands.size())) {
            throw new UsageException(verb + " takes " + verb.operands() + ", not " + operands.size() + " words");
        }
        if (operands.stream().anyMatch(String::isBlank)) {
            throw new UsageException(verb + " takes " + verb.operands() + ", and none of them may be empty");
        }
        StringBuilder path = new StringBuilder("api/ports");
        if (!operands.isEmpty()) {
            path.append('/').append(PercentCode.path(operands.get(0)));
        }
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        if (verb == Verb.QUEUE_WORK) {
            checkQueueWork(operands.get(1), parsed);
            for (int i = 1; i < operands.size(); i++) {
                query.add(QUEUE_WORK_OPERANDS.get(i - 1) + "=" + PercentCode.segment(operands.get(i)));
            }
        } else if (operands.size() > 1) {
            path.append(verb.collection()).append(PercentCode.segment(operands.get(1)));
        } else if (verb == Verb.PORTS && !json) {
            query.add("fields=name,state,stoppedBy,stateSince,destination,delivered,rolledBack,lastFailedMessageId");
        }
        for (VerbOption option : verb.options()) {
            String value = option.value(parsed).orElse(option == VerbOption.PLACE ? verb.place() : "");
            if (!value.isEmpty()) {
                query.add(option.parameter() + "=" + PercentCode.segment(value));
            }
        }
        return new ApiRequest(path + verb.path() + query, verb == Verb.QUEUE_WORK && operands.get(1).equals("import"));
    }

    private static void checkQueueWork(String work, ParseResult parsed) {
        if (!work.equals("browse") && parsed.hasMatchedOption(VerbOption.BODY.flag())) {
            throw new UsageException("--body applies to queue-work browse only");
        }
        if (work.equals("import") && parsed.hasMatchedOption(VerbOption.ID.flag())) {
            throw new UsageException("--id does not apply to queue-work import");
        }
    }
}
