// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.deadletter;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.log.ConsoleMessage;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.ViewServlet;
import io.github.backstop.console.pages.html.Visit;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import java.util.NoSuchElementException;

/** A dead-letter queue as the dead-letter handler sees it: filtered by rule patterns, with the state of its redrive. */
@WebServlet({"/dead-letters", "/dead-letters/list", "/dead-letters/message", "/dead-letters/state"})
public class DeadLettersServlet extends ViewServlet {

    private static final long serialVersionUID = 1L;
    private static final int BODY_BYTES = 4000;

    @Inject transient DeadLetters letters;

    @Override
    protected View view(Visit visit) {
        String port = visit.get("name");
        return switch (visit.link().path()) {
            case "dead-letters/list" -> new View("deadletter/list", list(visit, port));
            case "dead-letters/message" -> new View("deadletter/message", read(visit, port));
            case "dead-letters/state" -> new View("deadletter/state", redrive(visit, port));
            default -> new View("deadletter/page", redrive(visit, port));
        };
    }

    @Override
    protected String notFound(Visit visit, NoSuchElementException missing) {
        return "This server has no listener port " + visit.get("name") + " on IBM MQ.";
    }

    private DeadLetterList list(Visit visit, String port) {
        String filter = visit.get("filter");
        return DeadLetterList.of(visit, filter.isBlank() ? letters.listAll(port, DeadLetterList.LIMIT)
                : letters.list(port, filter, DeadLetterList.LIMIT));
    }

    private RedrivePage redrive(Visit visit, String port) {
        return RedrivePage.of(visit, letters.progress(port));
    }

    private DeadLetterPage read(Visit visit, String port) {
        String dump = letters.show(port, visit.get("id"), visit.operator() ? BODY_BYTES : 0);
        if (visit.operator()) {
            ConsoleMessage.BODY_READ.log(visit.requester().name(), visit.get("id"), port);
        }
        return DeadLetterPage.of(visit, dump);
    }
}
