// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import io.github.backstop.common.log.SafeText;
import java.io.PrintWriter;
import java.util.List;
import org.json.JSONObject;

/**
 * The result of one check.
 *
 * @param mqsc the commands that fix it; empty if nothing is wrong or the fix is not on the queue manager
 */
record Finding(Status status, String subject, String text, List<String> mqsc) {

    static final String NOT_TRIED = "not tried: ";

    /** Only an error changes the exit code. */
    enum Status { OK, WARNING, ERROR }

    static Finding ok(String subject, String text) {
        return new Finding(Status.OK, subject, text, List.of());
    }

    static Finding warning(String subject, String text, String... mqsc) {
        return new Finding(Status.WARNING, subject, text, List.of(mqsc));
    }

    static Finding error(String subject, String text, String... mqsc) {
        return new Finding(Status.ERROR, subject, text, List.of(mqsc));
    }

    /** Returns whether a probe has learnt nothing about the queue manager, as when it only asks for grants. */
    boolean isUntried() {
        return !mqsc.isEmpty() || text.startsWith(NOT_TRIED);
    }

    void print(PrintWriter out) {
        out.printf("%-8s%s%n", status, SafeText.line(subject + ": " + text));
        mqsc.forEach(command -> out.println("          " + SafeText.line(command)));
    }

    JSONObject toJson() {
        return new JSONObject().put("status", status.name()).put("subject", subject).put("text", text)
                .put("mqsc", mqsc);
    }
}
