// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.formats.internal.TextCut;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Why a delivery failed, as text: the exception may come from another class loader.
 *
 * @param exceptionClass class name, or empty if no exception left the bean
 * @param message        its message, masked and shortened to {@value #LONGEST_TEXT} characters, or empty
 * @param stackTop       the first frames, the one that threw before the others, in as many characters, or empty
 * @param chain          the whole chain, for the journal
 * @param ownFrame       the application's frame nearest to the throw; empty if it is not known
 */
public record FailureCause(String exceptionClass, String message, String stackTop, ExceptionChain chain,
        String ownFrame) {
    static final int LONGEST_TEXT = 1024;
    /** A bean's own cut can leave one. IBM's client refuses to send it, so the message could not be moved. */
    private static final Pattern HALF_A_CHARACTER = Pattern.compile("\\p{Cs}");
    private static final int MOST_FRAMES = 5;
    private static final String FRAME = " at ";
    private static final String NO_EXCEPTION = "no exception left the bean";

    /** The bean only marked the transaction for rollback, or something outside the bean rolled it back. */
    public static final FailureCause NONE = new FailureCause("", "", "");

    public FailureCause {
        exceptionClass = shorten(exceptionClass);
        message = shown(message);
        stackTop = shorten(stackTop);
    }

    public FailureCause(String exceptionClass, String message, String stackTop, ExceptionChain chain) {
        this(exceptionClass, message, stackTop, chain, "");
    }

    /** Creates a cause of which only one exception, or a phrase in its place, is known. */
    public FailureCause(String exceptionClass, String message, String stackTop) {
        this(exceptionClass, message, stackTop, shorten(exceptionClass).isEmpty() ? ExceptionChain.NONE
                : new ExceptionChain(List.of(new ExceptionChain.Link(shorten(exceptionClass), shown(message),
                        Arrays.stream(shorten(stackTop).split(FRAME)).filter(frame -> !frame.isEmpty()).toList()))));
    }

    /** The root cause, as containers wrap what the bean threw; {@link #NONE} for null. */
    public static FailureCause of(Throwable thrown) {
        if (thrown == null) {
            return NONE;
        }
        ExceptionChain chain = ExceptionChain.of(thrown);
        ExceptionChain.Link root = chain.root().orElseThrow();
        return new FailureCause(root.exceptionClass(), root.message(), top(root), chain);
    }

    /** Returns the text, which must start with a class or with own words and a colon, beside the outline. */
    public static Sentence quoting(String text, Throwable thrown) {
        return Sentence.ofFailure(text, text, of(thrown).outline());
    }

    /** Adds the chain of what the container threw, which may be null, if this cause is part of it. */
    public FailureCause withChainOf(Throwable thrown) {
        ExceptionChain whole = ExceptionChain.of(thrown);
        return whole.links().stream().filter(link -> link.exceptionClass().equals(exceptionClass)).findFirst()
                .map(link -> new FailureCause(exceptionClass, message, top(link), whole)).orElse(this);
    }

    /** Returns this cause with the frame of the application that the bean belongs to. */
    public FailureCause in(String beanClass) {
        return new FailureCause(exceptionClass, message, stackTop, chain, chain.applicationFrame(beanClass));
    }

    /** Returns this cause without its messages if the privacy file hides the port, and otherwise as it is. */
    public FailureCause shownFor(String port) {
        return Privacy.ofThisServer().hides(port) ? withoutTexts() : this;
    }

    public FailureCause withoutTexts() {
        return new FailureCause(exceptionClass, hidden(message), stackTop, new ExceptionChain(chain.links().stream()
                .map(link -> new ExceptionChain.Link(link.exceptionClass(), hidden(link.message()), link.frames(),
                        link.codes())).toList(), chain.mqReason()), ownFrame);
    }

    private static String hidden(String message) {
        return message.isEmpty() ? "" : Privacy.HIDDEN;
    }

    private static String top(ExceptionChain.Link link) {
        return link.frames().stream().limit(MOST_FRAMES).collect(Collectors.joining(FRAME));
    }

    /** Two causes are equal if they name the same exception, however much of the chain is known. */
    @Override
    public boolean equals(Object other) {
        return other instanceof FailureCause cause && exceptionClass.equals(cause.exceptionClass)
                && message.equals(cause.message) && stackTop.equals(cause.stackTop);
    }

    @Override
    public int hashCode() {
        return Objects.hash(exceptionClass, message, stackTop);
    }

    public boolean isKnown() {
        return !exceptionClass.isEmpty();
    }

    /** {@code IllegalStateException: no stock at a.Orders.take(Orders.java:31) at a.OrderBean.onMessage(..)}. */
    public String text() {
        return text(stackTop);
    }

    /** As {@link #text()}, with one frame: the application's own if it is known, or else the one that threw. */
    public String line() {
        return text(frame());
    }

    /** Returns the class, the codes and one frame, which anybody may see. */
    public String outline() {
        if (!isKnown()) {
            return NO_EXCEPTION;
        }
        return chain.outline(exceptionClass) + (frame().isEmpty() ? "" : FRAME + frame());
    }

    private String frame() {
        if (!ownFrame.isEmpty()) {
            return ownFrame;
        }
        int end = stackTop.indexOf(FRAME);
        return end < 0 ? stackTop : stackTop.substring(0, end);
    }

    private String text(String frames) {
        if (!isKnown()) {
            return NO_EXCEPTION;
        }
        // A failed commit and the interceptor's report have their causes in the message.
        boolean isRoot = chain.root()
                .filter(root -> root.exceptionClass().equals(exceptionClass) && root.message().equals(message))
                .isPresent();
        return exceptionClass + (message.isEmpty() ? "" : ": " + message)
                + (frames.isEmpty() ? "" : FRAME + frames) + (isRoot ? chain.wrappers() : "");
    }

    /** Masks before it cuts, or the cut could leave part of a value that no rule recognises. */
    static String shown(String message) {
        return message == null ? "" : shorten(Privacy.ofThisServer()
                .text(TextCut.start(message, LONGEST_TEXT + Privacy.LOOKAHEAD)));
    }

    private static String shorten(String text) {
        if (text == null) {
            return "";
        }
        return HALF_A_CHARACTER.matcher(TextCut.within(text, LONGEST_TEXT)).replaceAll("\ufffd");
    }

    /** Adds its meaning to the text that is stored for a failure without an exception. Any other text stays. */
    public static String explained(String text) {
        return text.equals(NO_EXCEPTION) ? text + " (rolled back, usually by setRollbackOnly())" : text;
    }
}
