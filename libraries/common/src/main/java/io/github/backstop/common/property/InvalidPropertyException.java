// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.property;

import io.github.backstop.common.privacy.Sentence;
import java.util.regex.Pattern;

/**
 * A property value that Backstop refuses; the message is fit for the operator as it stands:
 * {@code maximumRetries=-5 is invalid; expected -1 (never stop) or 0 to 2147483647}.
 */
public class InvalidPropertyException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** A wrong separator in a list of properties makes the next ones part of a value. */
    private static final Pattern SECRET =
            Pattern.compile("(?is)((?:password|passwd|passphrase|pwd)[=:\\s]|(?:secret|token)\\s*=).+");

    private final String property;
    private final String value;
    private final String allowed;
    private final boolean needsRestart;
    private final transient Sentence sentence;
    private String command = "";
    private String withoutCommand = "";

    /** @param allowed the valid values, to be read after "expected" */
    public InvalidPropertyException(String property, String value, String allowed) {
        this(property, value, Sentence.of(allowed));
    }

    /** @hidden For a refusal that quotes another exception. */
    public InvalidPropertyException(String property, String value, Sentence allowed) {
        this(property, value, allowed.whole(), allowed.between(verdict(property, value, "is invalid; expected "), ""),
                false);
    }

    private InvalidPropertyException(String property, String value, String allowed, Sentence message,
                                     boolean needsRestart) {
        super(message.whole());
        sentence = message;
        this.property = property;
        this.value = masked(value);
        this.allowed = allowed;
        this.needsRestart = needsRestart;
    }

    private static String verdict(String property, String value, String verdict) {
        return property + "=" + masked(value) + " " + verdict;
    }

    private static String masked(String value) {
        return value == null ? null : SECRET.matcher(value).replaceFirst("$1***");
    }

    /** Refuses a value for a reason that is a clause of its own, such as "it requires userName". */
    public static InvalidPropertyException because(String property, String value, String reason) {
        return because(property, value, Sentence.of(reason));
    }

    /** @hidden For a reason that quotes another exception. */
    public static InvalidPropertyException because(String property, String value, Sentence reason) {
        return new InvalidPropertyException(property, value, reason.whole(),
                reason.between(verdict(property, value, "is invalid; "), ""), false);
    }

    /** Refuses a valid value for now, because it is read only when the application starts. */
    public static InvalidPropertyException untilRestart(String property, String value) {
        String remedy = "restart the application to apply it";
        return new InvalidPropertyException(property, value, remedy,
                Sentence.of(verdict(property, value, "is saved; " + remedy)), true);
    }

    /** @hidden Refuses a start for the server's set-up, although the property's value is valid. */
    public static InvalidPropertyException onThisServer(String property, String value, String message) {
        return new InvalidPropertyException(property, value, message, Sentence.of(message), false);
    }

    /** @hidden Returns this refusal with an MQSC command that would make the value valid. */
    public InvalidPropertyException orRun(String mqsc) {
        String alternative = "; or " + mqsc;
        InvalidPropertyException both = new InvalidPropertyException(property, value, allowed + alternative,
                sentence.between("", alternative), needsRestart);
        both.command = mqsc;
        both.withoutCommand = getMessage();
        return both;
    }

    /** @hidden Returns the command of {@link #orRun}; usually empty. */
    public String command() {
        return command;
    }

    /** @hidden Returns the message, for those who show {@link #command} apart. */
    public String withoutCommand() {
        return command.isEmpty() ? getMessage() : withoutCommand;
    }

    /** @hidden Returns the message, with the text of any other exception in a field of its own. */
    public Sentence sentence() {
        return sentence.between("", ""); // a copy, as an erasure changes it
    }

    public boolean needsRestart() {
        return needsRestart;
    }

    public String property() {
        return property;
    }

    /** The refused value as text; {@code ***} for a confidential property. */
    public String value() {
        return value;
    }

    public String allowed() {
        return allowed;
    }
}
