// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import picocli.CommandLine.ParseResult;

/**
 * The API request for an operator command.
 *
 * @param path     with its query, relative to the console's URL
 * @param form     parameters that may be too many for a URL; usually empty
 * @param input    whether standard input is the request's body
 * @param streamed whether the answer is copied to standard output byte for byte
 */
record ApiRequest(String path, String form, boolean input, boolean streamed) {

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
        refuseBoth(parsed, VerbOption.THIS_SERVER.flag(), VerbOption.FLEET.flag());
        refuseBoth(parsed, VerbOption.THIS_SERVER.flag(), VerbOption.SERVER.flag());
        if (verb.path().contains("{id}")) {
            return new ApiRequest(verb.path().replace("{id}", PercentCode.segment(operands.get(0)))
                    + (wantsBytes(verb, parsed) ? "?binary=true" : ""), "", false, verb.writesFile());
        } else if (verb == Verb.PORTS && VerbOption.FLEET.value(parsed).isPresent()) {
            return new ApiRequest(Verb.FLEET.path() + "?missing=true", "", false, false);
        } else if (verb == Verb.RETIRE || verb == Verb.APPLY || verb == Verb.SEARCH) {
            String operand = repeated(verb == Verb.SEARCH ? "text" : "port", operands);
            return new ApiRequest(verb.path() + query(verb.options(), parsed, "").add(operand), "", false, false);
        } else if (verb == Verb.WAITING || verb == Verb.RETRY_WAITING || verb == Verb.MOVE_WAITING) {
            if (verb.changes() && VerbOption.CAUSE.value(parsed).isPresent() == (operands.size() > 1)) {
                throw new UsageException(verb + " takes PORT ID, or PORT with --cause");
            }
            StringJoiner query = query(verb.options(), parsed, "").add(repeated("port", operands.subList(0, 1)));
            operands.stream().skip(1).forEach(id -> query.add("id=" + PercentCode.segment(id)));
            return new ApiRequest(verb.path() + query, "", false, false);
        } else if (verb == Verb.FLEET && !operands.isEmpty()) {
            if (VerbOption.MISSING.value(parsed).isPresent()) {
                throw new UsageException("--missing applies to the list of all ports");
            }
            return new ApiRequest(verb.path() + '/' + PercentCode.path(operands.get(0)), "", false, false);
        } else if (verb.path().startsWith("api/")) {
            return forMessages(verb, parsed, repeated("id", operands));
        } else if ((verb == Verb.START || verb == Verb.STOP) && operands.size() > 1) {
            if (VerbOption.SERVER.value(parsed).isPresent()) {
                throw new UsageException("--server applies to one port at a time");
            }
            return new ApiRequest("api/" + verb + "-ports" + query(verb.options(), parsed, ""),
                    repeated("port", operands), false, false);
        }
        return forPort(verb, parsed, json, operands);
    }

    private static void refuseBoth(ParseResult parsed, String one, String other) {
        if (parsed.hasMatchedOption(one) && parsed.hasMatchedOption(other)) {
            throw new UsageException("give either " + one + " or " + other + ", not both");
        }
    }

    /** Returns the path of a one-row list with the command's conditions. */
    static String matching(ParseResult parsed) {
        return Verb.FAILED_MESSAGES.path() + query(Verb.conditionsAnd(), parsed, "").add("most=1");
    }

    /** Returns the path of a one-row list with one condition, over the ports that these options cover. */
    static String inScope(ParseResult parsed, String condition, String value, VerbOption... scope) {
        return Verb.FAILED_MESSAGES.path() + query(List.of(scope), parsed, "")
                .add(repeated(condition, List.of(value))).add("most=1");
    }

    private static ApiRequest forMessages(Verb verb, ParseResult parsed, String ids) {
        StringJoiner query = query(verb.options(), parsed, "");
        if (!ids.isEmpty() && !verb.startsJob()) {
            query.add(ids);
        }
        if (wantsBytes(verb, parsed)) {
            query.add("binary=true");
        }
        return new ApiRequest(verb.path() + query, verb.startsJob() ? ids : "", verb == Verb.EDIT_RESEND,
                verb.writesFile());
    }

    private static boolean wantsBytes(Verb verb, ParseResult parsed) {
        return verb.writesBody() && parsed.matchedOptionValue("--binary", false);
    }

    private static ApiRequest forPort(Verb verb, ParseResult parsed, boolean json, List<String> operands) {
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
            query.add("fields=name,state,stoppedBy,stateSince,destination,delivered,rolledBack,lastFailedMessageId,"
                    + "inputDepth,backoutDepth,problem,pausedSince,nextAttempt,pauseCause,reason,waitingCount,standby,"
                    + "condition,failingCount,firstMove,cause,diagnosis,action,shortCause");
        }
        query.merge(query(verb.options(), parsed, verb.place()));
        String work = verb == Verb.QUEUE_WORK ? operands.get(1) : "";
        boolean objects = json && work.equals("browse");
        if (objects) {
            query.add("format=json");
        }
        return new ApiRequest(path + verb.path() + query, "", work.equals("import"), objects || work.equals("export"));
    }

    private static String repeated(String name, List<String> values) {
        return values.stream().map(value -> name + "=" + PercentCode.segment(value)).collect(Collectors.joining("&"));
    }

    private static StringJoiner query(List<VerbOption> options, ParseResult parsed, String defaultPlace) {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (VerbOption option : options) {
            String value = option.value(parsed).orElse(option == VerbOption.PLACE ? defaultPlace : "");
            if (!value.isEmpty()) {
                query.add(option.parameter() + "=" + PercentCode.segment(value));
            }
        }
        return query;
    }

    private static void checkQueueWork(String work, ParseResult parsed) {
        if (!work.equals("browse") && parsed.hasMatchedOption(VerbOption.BODY.flag())) {
            throw new UsageException("--body applies to queue-work browse only");
        }
        if (!work.equals("export") && parsed.hasMatchedOption(VerbOption.FORMAT.flag())) {
            throw new UsageException("--format applies to queue-work export only");
        }
        if (!work.equals("delete") && parsed.hasMatchedOption(VerbOption.PERMANENTLY.flag())) {
            throw new UsageException("--permanently applies to queue-work delete only");
        }
        if (work.equals("import") && parsed.hasMatchedOption(VerbOption.ID.flag())) {
            throw new UsageException("--id does not apply to queue-work import");
        }
    }
}
