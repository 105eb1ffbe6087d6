// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.platform;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;

/** The logger and the entries of IBM's client. They show only when it logs, so they cannot be checked at start. */
public final class IbmClientLog {
    public static final String LOGGER = "com.ibm.msg.client.commonservices.j2se.DefaultLogger";
    private static final String NOT_PARSED = "JMSWMQ2023";
    private static final String MESSAGE_GONE = "JMSCC0108";
    private static final Pattern ID = Pattern.compile(" msgId:(\\p{XDigit}{48})");
    private static final Pattern CAUSE = Pattern.compile(" Message : (.{1,300})");
    private static final Pattern PUT_TIME = Pattern.compile(" putDate:'(\\d{8})' putTime:'(\\d{8})'");

    /** @param putTime the descriptor's date and time, 16 digits */
    public record UnparsedMessage(String messageId, String cause, Optional<String> putTime) { }

    private IbmClientLog() { }

    /** Returns whether the entry says that a marked message had gone when its session came to get it. */
    public static boolean isMessageGone(LogRecord entry) {
        return MESSAGE_GONE.equals(entry.getMessage());
    }

    /** Returns the message that the entry reports as unreadable, if it does. */
    public static Optional<UnparsedMessage> unparsed(LogRecord entry) {
        Object[] parameters = entry.getParameters();
        if (!NOT_PARSED.equals(entry.getMessage()) || parameters == null || parameters.length == 0
                || !(parameters[0] instanceof Map<?, ?> facts)) {
            return Optional.empty();
        }
        Object descriptor = facts.get("XMSC_DATA");
        return Optional.of(new UnparsedMessage("ID:" + last(ID, descriptor).toLowerCase(Locale.ROOT),
                last(CAUSE, facts.get("XMSC_INSERT_EXCEPTION")), PUT_TIME.matcher(String.valueOf(descriptor)).results()
                .map(put -> put.group(1) + put.group(2)).reduce((earlier, later) -> later)));
    }

    private static String last(Pattern pattern, Object text) {
        return pattern.matcher(String.valueOf(text)).results().map(match -> match.group(1))
                .reduce("(see mqjms.log)", (earlier, later) -> later);
    }
}
