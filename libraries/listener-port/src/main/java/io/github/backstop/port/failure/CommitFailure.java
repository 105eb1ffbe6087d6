// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import java.util.List;
import java.util.stream.Stream;

/** How a commit fails after the bean has returned. The code stands in place of an exception's class, and is stable. */
public enum CommitFailure {
    BEFORE_PREPARE("commit failed before prepare"),
    PREPARE_REFUSED("prepare refused");

    private final String code;

    CommitFailure(String code) {
        this.code = code;
    }

    /** Returns a cause that is named by the code, and whose chain goes on to the reason, which groups it. */
    public FailureCause cause(String story, FailureCause reason) {
        if (!RootCauses.isReason(reason.exceptionClass())) {
            return new FailureCause(code, story + detail(reason), "");
        }
        return new FailureCause(code, story + detail(reason), "", new ExceptionChain(Stream.concat(
                Stream.of(new ExceptionChain.Link(code, story, List.of())), reason.chain().links().stream()).toList(),
                reason.chain().mqReason()));
    }

    /** Returns the end of a sentence about a rollback. */
    public static String detail(FailureCause reason) {
        return "; " + (reason.isKnown() ? reason.line() : "see the server's log");
    }

    /** Returns whether the exception has an answer of a database or of MQ. Otherwise the server may have failed. */
    public static boolean isFromResource(FailureCause cause) {
        return cause.chain().mqReason() != 0
                || cause.chain().links().stream().anyMatch(ExceptionChain.Link::hasSqlState);
    }

    public boolean is(FailureCause cause) {
        return code.equals(cause.exceptionClass());
    }
}
