// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;

/** The logger and the entries of IBM's client. Their ids and inserts are checked against its message texts. */
public final class IbmClientLog {
    public static final String LOGGER = "com.ibm.msg.client.commonservices.j2se.DefaultLogger";
    private static final String NOT_PARSED = "JMSWMQ2023";
    private static final String MESSAGE_GONE = "JMSCC0108";
    private static final Pattern ID = Pattern.compile(" msgId:(\\p{XDigit}{48})");
    private static final Pattern CAUSE = Pattern.compile(" Message : (.{1,300})");
    private static final Pattern PUT_TIME = Pattern.compile(" putDate:'(\\d{8})' putTime:'(\\d{8})'");
    private static final String DESCRIPTOR = "XMSC_DATA";
    private static final String EXCEPTION = "XMSC_INSERT_EXCEPTION";

    /** @param putTime the descriptor's date and time, 16 digits */
    public record UnparsedMessage(String messageId, String cause, Optional<String> putTime) { }

    private IbmClientLog() { }

    /** Warns if the client beside this class no longer has an entry that Backstop reads. */
    static void check(Class<?> beside) {
        String inserts = messages(beside, "wmq", "JMSWMQ").getProperty(NOT_PARSED + ".inserts", "");
        if (!List.of(inserts.strip().split(",")).containsAll(List.of(DESCRIPTOR, EXCEPTION))) {
            Product.IBM_CLIENT.warn("log entry " + NOT_PARSED + " of the known form", Loss.CLIENT_LOG);
        }
        if (!messages(beside, "jms", "JMSCC").containsKey(MESSAGE_GONE)) {
            Product.IBM_CLIENT.warn("log entry " + MESSAGE_GONE, Loss.GONE_MESSAGES);
        }
    }

    /** The javax client has the same files, one directory higher. */
    private static Properties messages(Class<?> beside, String component, String prefix) {
        Properties texts = new Properties();
        for (String edition : List.of("jakarta", "")) {
            String file = "/com/ibm/msg/client/%s/%s/internal/resources/%s_MessageResourceBundle.properties"
                    .formatted(edition, component, prefix).replace("//", "/");
            try (InputStream in = beside.getResourceAsStream(file)) {
                if (in != null) {
                    texts.load(in);
                }
            } catch (IOException | IllegalArgumentException unreadable) {
                // its entries are then reported as missing
            }
        }
        return texts;
    }

    /** Returns whether the entry says that a marked message had gone when its session came to get it. */
    public static boolean isMessageGone(LogRecord entry) {
        return MESSAGE_GONE.equals(entry.getMessage());
    }

    /** Returns the message that the entry reports as unreadable, if it does. Its other parts are optional. */
    public static Optional<UnparsedMessage> unparsed(LogRecord entry) {
        if (!NOT_PARSED.equals(entry.getMessage())) {
            return Optional.empty();
        }
        Object[] parameters = entry.getParameters();
        Map<?, ?> facts = parameters != null && parameters.length > 0 && parameters[0] instanceof Map<?, ?> inserts
                ? inserts : Map.of();
        Object descriptor = facts.get(DESCRIPTOR);
        return Optional.of(new UnparsedMessage("ID:" + last(ID, descriptor).toLowerCase(Locale.ROOT),
                last(CAUSE, facts.get(EXCEPTION)), PUT_TIME.matcher(String.valueOf(descriptor)).results()
                .map(put -> put.group(1) + put.group(2)).reduce((earlier, later) -> later)));
    }

    private static String last(Pattern pattern, Object text) {
        return pattern.matcher(String.valueOf(text)).results().map(match -> match.group(1))
                .reduce("(see mqjms.log)", (earlier, later) -> later);
    }
}
