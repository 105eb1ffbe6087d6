// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** An option that limits what an operator command does, and the API parameter that carries it. */
enum VerbOption {
    PLACE("--place", "PLACE", "place", "INPUT, BACKOUT or DEAD_LETTER. Default: INPUT; for resend, BACKOUT."),
    MOST_LISTED("--most", "N", "most", "List at most N messages, 1 to 1000. Default: 50."),
    MOST("--most", "N", "most", "Act on at most N messages, up to 999999. Default: 0, which means all."),
    BODY("--body", "N", "body", "Show N bytes of the body. Default: 4000; for queue-work browse, 256."),
    FILTER("--filter", "PATTERNS", "filter", "Patterns as in a rules table: 'DESTQ(ORDERS) REASON(MQRC_Q_FULL)'."),
    PER_SECOND("--per-second", "N", "perSecond", "Send at most N messages per second. Default: no limit."),
    DRY_RUN("--dry-run", "", "dryRun", "Count the messages that would be sent, and change nothing."),
    ID("--id", "ID", "messageId", "Act on the message with this id. Default: all messages.");

    private final String flag;
    private final String label;
    private final String parameter;
    private final String description;

    VerbOption(String flag, String label, String parameter, String description) {
        this.flag = flag;
        this.label = label;
        this.parameter = parameter;
        this.description = description;
    }

    String flag() {
        return flag;
    }

    String parameter() {
        return parameter;
    }

    OptionSpec spec() {
        OptionSpec.Builder option = OptionSpec.builder(flag).description(description);
        return (this == DRY_RUN ? option.type(boolean.class) : option.type(String.class).paramLabel(label)).build();
    }

    /** An empty value is usually an unset shell variable, so it never stands for "no limit". */
    Optional<String> value(ParseResult parsed) {
        if (!parsed.hasMatchedOption(flag)) {
            return Optional.empty();
        }
        List<String> values = parsed.matchedOption(flag).originalStringValues();
        if (values.size() > 1) {
            throw new UsageException(flag + " is given more than once");
        }
        String value = values.get(0);
        if (!accepts(value.strip())) {
            throw new UsageException("invalid value '" + value + "' for " + flag + ". " + description);
        }
        return Optional.of(value);
    }

    private boolean accepts(String value) {
        return switch (this) {
            case MOST_LISTED -> value.matches("0*([1-9]\\d{0,2}|1000)");
            case MOST, BODY -> value.matches("\\d{1,6}");
            case PER_SECOND -> value.matches("\\d{1,6}(\\.\\d{1,6})?");
            case DRY_RUN -> value.equals("true");
            case PLACE, FILTER, ID -> !value.isEmpty();
        };
    }
}
