// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.MQException;
import io.github.backstop.common.log.SafeText;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the exceptions that IBM's client links below its own, which often hold the only statement of the cause. */
public final class LinkedCauses {
    /** A chain of causes can be a ring. */
    private static final int MAXIMUM_CAUSES = 30;
    /** The codes, IBM's message if there is one, and then that message's inserts once more. */
    private static final Pattern CLIENT_MESSAGE = Pattern.compile("CC=\\d;RC=\\d+;?(.*?)\\.?( \\[\\d=.*)?");

    private LinkedCauses() { }

    /** Returns the exception and its causes, outermost first. */
    public static List<Throwable> chain(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, LinkedCauses::next).limit(MAXIMUM_CAUSES).toList();
    }

    /**
     * Returns IBM's innermost message and the failure behind it, in one line, such as {@code AMQ9516: File error
     * occurred: FileNotFoundException: ...}. It is empty if the client says no more than the reason code.
     */
    public static String describe(Throwable thrown) {
        String message = "";
        String root = "";
        boolean belowClient = false;
        for (Throwable cause : chain(thrown)) {
            String line = firstLine(cause);
            Matcher client = CLIENT_MESSAGE.matcher(line);
            if (client.matches()) {
                message = client.group(1).isEmpty() ? message : client.group(1);
                root = "";
            } else if (belowClient && !(cause instanceof MQException)) {
                root = cause.getClass().getSimpleName() + (line.isEmpty() ? "" : ": " + line);
            }
            belowClient |= client.matches() || line.contains("linked exception");
        }
        return SafeText.line(message.isEmpty() || root.isEmpty() ? message + root : message + ": " + root);
    }

    /** Returns the text, followed by {@link #describe} unless that adds nothing. */
    public static String appendTo(String text, Throwable thrown) {
        String causes = describe(thrown);
        return text.contains(causes) ? text : text + ": " + causes;
    }

    private static String firstLine(Throwable thrown) {
        return Objects.requireNonNullElse(thrown.getMessage(), "").lines().findFirst().orElse("").strip();
    }

    private static Throwable next(Throwable thrown) {
        return thrown.getCause() == null && thrown instanceof JMSException jms ? jms.getLinkedException()
                : thrown.getCause();
    }
}
