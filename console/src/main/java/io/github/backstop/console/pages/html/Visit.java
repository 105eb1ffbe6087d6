// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.html;

import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.ConsoleSession;
import io.github.backstop.console.text.InvalidRequestException;
import io.github.backstop.console.text.Wording;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;

/**
 * A request for a page.
 *
 * @param token that the page's changes must carry
 */
public record Visit(Link link, Caller caller, Requester requester, String token) {

    public static Visit of(HttpServletRequest request) {
        Caller caller = Caller.of(request);
        String path = request.getServletPath();
        Link link = Link.to(path.length() > 1 ? path.substring(1) : "./");
        for (Map.Entry<String, String[]> parameter : request.getParameterMap().entrySet()) {
            link = link.with(parameter.getKey(), List.of(parameter.getValue()));
        }
        return new Visit(link, caller,
                new Requester(caller.at(request), caller.operator(), caller.operatesAll()),
                ConsoleSession.of(request).token());
    }

    /** Returns a parameter, or an empty string. */
    public String get(String name) {
        return link.get(name);
    }

    /** Returns a parameter that must be one of the choices. The first is the default. */
    public String choice(String name, String... choices) {
        String value = get(name).isEmpty() ? choices[0] : get(name);
        if (!List.of(choices).contains(value)) {
            throw new InvalidRequestException("%s must be one of: %s", Wording.parameter(name),
                    String.join(" ", choices).strip());
        }
        return value;
    }

    public boolean operator() {
        return caller.operator();
    }
}
