// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import io.github.backstop.common.privacy.Quoting;
import io.github.backstop.console.api.model.Message;
import io.github.backstop.console.log.ConsoleMessage;
import io.github.backstop.console.security.Caller;
import io.github.backstop.fleet.ports.NoSuchPortException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.function.UnaryOperator;

/** Runs an operator's action on a port, and logs it whatever the outcome. Each action gets the operator's name. */
public final class PortAudit {

    private static final String LOGGED = PortAudit.class.getName();

    private final HttpServletRequest request;
    private final String what;

    public PortAudit(HttpServletRequest request, String port, String action) {
        this.request = request;
        what = "port " + port + ": " + action;
    }

    public Message run(UnaryOperator<String> action) {
        return Message.cut(logged(action, UnaryOperator.identity()));
    }

    /** For a result that may hold message bodies, which must not reach the log. */
    public Message runConfidential(UnaryOperator<String> action) {
        return new Message(logged(action, result -> "the content is not logged"));
    }

    /** Runs a check that comes before the action, and logs only its refusal. */
    public void check(Runnable check) {
        try {
            check.run();
        } catch (RuntimeException refused) {
            run(operator -> {
                throw refused;
            });
        }
    }

    static boolean hasLogged(HttpServletRequest request) {
        return request.getAttribute(LOGGED) != null;
    }

    private String logged(UnaryOperator<String> action, UnaryOperator<String> forLog) {
        String operator = Caller.of(request).at(request);
        request.setAttribute(LOGGED, true);
        try {
            String result = action.apply(operator);
            ConsoleMessage.ACTION_DONE.log(operator, what, forLog.apply(result));
            return result;
        } catch (NoSuchPortException unknown) {
            ConsoleMessage.NO_SUCH_PORT.log(operator, what);
            throw unknown;
        } catch (RuntimeException refused) {
            ConsoleMessage.ACTION_REFUSED.log(operator, what, Quoting.sentenceOf(refused).whole());
            throw refused;
        }
    }
}
