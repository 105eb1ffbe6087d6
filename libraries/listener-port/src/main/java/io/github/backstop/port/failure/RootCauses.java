// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the root cause behind what a container or the interceptor reports. */
public final class RootCauses {
    /** A chain of causes can be a ring. */
    private static final int MAX_DEPTH = 50;
    /** The exceptions by which servers say no more than that a transaction has failed. */
    private static final Pattern TRANSACTION_FAILURE = Pattern.compile("((jakarta|javax)\\.transaction|org\\.omg)\\..*"
            + "|(jakarta|javax|com\\.ibm\\.websphere)\\..*TransactionRolledback.*");
    /** How the interceptor of each release appends a cause to the outermost exception's message. */
    private static final Pattern CAUSED_BY = Pattern.compile(
            "(?U); caused by (?=(?:[\\w$]++\\.)++\\p{Lu}[\\w$]*+(?:: |; c|$))");

    private RootCauses() { }

    /** Returns the exception and its causes, the outermost first; nothing for null. */
    public static List<Throwable> chain(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_DEPTH).toList();
    }

    /** Returns whether it tells why a transaction has failed. Null does not. */
    public static boolean givesReason(Throwable thrown) {
        List<Throwable> chain = chain(thrown);
        return !chain.isEmpty() && isReason(chain.get(chain.size() - 1).getClass().getName());
    }

    /** Takes the class of a root cause. A phrase in its place is no reason, nor is an empty string. */
    public static boolean isReason(String exceptionClass) {
        return exceptionClass.contains(".") && !TRANSACTION_FAILURE.matcher(exceptionClass).matches();
    }

    /**
     * Returns the cause to show for a delivery. The interceptor changes it only if the container has kept the bean's
     * exception to itself.
     *
     * @param thrown    by the container, or null
     * @param reported  by the interceptor, or {@link FailureCause#NONE}
     * @param diagnosis by the adapter, or {@link FailureCause#NONE}
     */
    public static FailureCause of(Throwable thrown, FailureCause reported, FailureCause diagnosis) {
        FailureCause inBean = ofReport(reported);
        if (reported.isKnown() && chain(thrown).stream()
                .noneMatch(link -> link.getClass().getName().equals(inBean.exceptionClass()))) {
            return inBean;
        }
        return diagnosis.isKnown() ? diagnosis : FailureCause.of(thrown);
    }

    /** Returns the root cause of the interceptor's report, as far as its text shows the chain. */
    private static FailureCause ofReport(FailureCause reported) {
        String[] texts = CAUSED_BY.split(reported.message(), -1);
        if (texts.length == 1 || reported.chain().links().size() != 1) {
            return reported;
        }
        List<ExceptionChain.Link> links = new ArrayList<>();
        links.add(new ExceptionChain.Link(reported.exceptionClass(), texts[0].equals(texts[1]) ? "" : texts[0],
                reported.chain().links().get(0).frames()));
        Stream.of(texts).skip(1).map(text -> text.split(": ", 2)).forEach(cause ->
                links.add(new ExceptionChain.Link(cause[0], cause.length == 1 ? "" : cause[1], List.of())));
        ExceptionChain.Link root = links.get(links.size() - 1);
        return new FailureCause(root.exceptionClass(), root.message(), reported.stackTop(), new ExceptionChain(links));
    }
}
