// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import io.github.backstop.common.log.ErrorCodes;
import io.github.backstop.formats.internal.TextCut;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An exception and its causes as text, without the wrappers that the container put around them.
 *
 * @param links    the outermost first, the root cause last
 * @param mqReason the reason code of IBM MQ's exception among them; 0 without one
 */
public record ExceptionChain(List<Link> links, int mqReason) {

    public static final ExceptionChain NONE = new ExceptionChain(List.of());

    private static final int MAX_DEPTH = 50;
    private static final int MAX_LINKS = 6;
    private static final int MAX_TRACE = 6000;
    private static final int MAX_SUMMARY = 1500;

    /**
     * One exception. See {@link ApplicationFrames#of} for its frames.
     *
     * @param codes such as {@code SQL state 40001, error code 1213}; empty if it has none
     */
    public record Link(String exceptionClass, String message, List<String> frames, String codes) {

        public Link {
            frames = List.copyOf(frames);
        }

        public Link(String exceptionClass, String message, List<String> frames) {
            this(exceptionClass, message, frames, "");
        }

        public boolean hasSqlState() {
            return codes.startsWith("SQL state");
        }

        String headline() {
            return message.isEmpty() ? exceptionClass : exceptionClass + ": " + message;
        }
    }

    public ExceptionChain {
        links = List.copyOf(links);
    }

    public ExceptionChain(List<Link> links) {
        this(links, 0);
    }

    static ExceptionChain of(Throwable thrown) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Link> links = new ArrayList<>();
        for (Throwable next = thrown; next != null && seen.size() < MAX_DEPTH && seen.add(next);
                next = next.getCause()) {
            links.add(new Link(next.getClass().getName(), message(next), ApplicationFrames.of(next),
                    ErrorCodes.of(next)));
        }
        while (links.size() > 1 && isContainerWrapper(links.get(0), links.get(1))) {
            links.remove(0);
        }
        if (links.size() > MAX_LINKS) {
            links.subList(MAX_LINKS / 2, links.size() - MAX_LINKS / 2).clear();
        }
        return new ExceptionChain(links, MqReason.of(thrown));
    }

    private static boolean isContainerWrapper(Link link, Link cause) {
        // Open Liberty gives its wrapper the stack of the cause.
        boolean borrowedStack = link.frames().equals(cause.frames()) && link.message().contains("nested exception");
        // At the commit a driver's exception has no frame of the application either, and its state must stay.
        return !ApplicationFrames.isApplication(link.exceptionClass()) && !link.hasSqlState()
                && (borrowedStack || link.frames().stream().noneMatch(ApplicationFrames::isApplication));
    }

    private static String message(Throwable thrown) {
        try {
            String message = Objects.requireNonNullElse(thrown.getMessage(), "");
            boolean repeatsCause = thrown.getCause() != null && message.equals(thrown.getCause().toString());
            return repeatsCause ? "" : FailureCause.shown(message);
        } catch (RuntimeException e) {
            return "(getMessage threw " + e.getClass().getName() + ")";
        }
    }

    /** Returns the root cause, unless nothing was thrown. */
    public Optional<Link> root() {
        return links.isEmpty() ? Optional.empty() : Optional.of(links.get(links.size() - 1));
    }

    /** Returns the application's frame nearest to the root cause, preferring the bean's own packages; or "". */
    public String applicationFrame(String beanClass) {
        List<String> frames = new ArrayList<>();
        links.forEach(link -> frames.addAll(0, link.frames()));
        frames.removeIf(frame -> !ApplicationFrames.isApplication(frame));
        String own = ApplicationFrames.organisation(beanClass);
        return frames.stream().filter(frame -> frame.startsWith(own)).findFirst()
                .orElse(frames.isEmpty() ? "" : frames.get(0));
    }

    /** Returns the classes and messages, without frames. */
    public String summary() {
        return links.stream().map(link -> TextCut.within(link.headline(), MAX_SUMMARY / links.size()))
                .collect(Collectors.joining("; caused by "));
    }

    /** Returns the chain in the form of a stack trace. Each link has its share of the length. */
    public String trace() {
        return links.stream().map(link -> TextCut.within(
                TextCut.within(link.headline(), MAX_TRACE / links.size() / 2)
                + (link.codes().isEmpty() ? "" : "\n\t[" + link.codes() + "]")
                + link.frames().stream().map(frame -> "\n\tat " + frame).collect(Collectors.joining()),
                MAX_TRACE / links.size())).collect(Collectors.joining("\nCaused by: "));
    }

    /** Returns the class and the codes that are nearest to the root cause. */
    String outline(String orElse) {
        String name = links.isEmpty() ? orElse : links.get(0).exceptionClass();
        String codes = "";
        for (Link link : links) {
            // The causes in the interceptor's report were parsed from a message, which may only look like a chain.
            if (!link.frames().isEmpty()) {
                name = link.exceptionClass();
            }
            if (!link.codes().isEmpty()) {
                codes = link.codes();
            }
        }
        return ErrorCodes.outline(name, codes);
    }

    /** Returns what the wrappers add to the root cause, innermost first. */
    String wrappers() {
        StringBuilder text = new StringBuilder();
        for (int i = links.size() - 2; i >= 0; i--) {
            // The JDK's HTTP client says by this class alone that it could not connect.
            if (!links.get(i).message().isEmpty() || links.get(i).exceptionClass().startsWith("java.net.")) {
                text.append("; wrapped in ")
                        .append(TextCut.within(links.get(i).headline(), MAX_SUMMARY / links.size()));
            }
        }
        return text.toString();
    }
}
