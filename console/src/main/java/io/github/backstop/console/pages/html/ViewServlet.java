// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.html;

import io.github.backstop.console.privacy.LimitedView;
import io.github.backstop.console.text.Audience;
import io.github.backstop.console.text.Wording;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.ports.PortRefusedException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.NoSuchElementException;
import java.util.Objects;

/** A servlet that only reads. Pages make their changes through the REST API, which guards and audits them. */
public abstract class ViewServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    /** Shown in place of a view that cannot be served. */
    public record Problem(Visit visit, int status, String text) {

        public String title() {
            return switch (status) {
                case 400 -> "Invalid request";
                case 403 -> "Not allowed";
                case 404 -> "Not found";
                case 500 -> "Request failed";
                case 503 -> "The journal is unavailable";
                default -> "Request refused";
            };
        }
    }

    protected abstract View view(Visit visit);

    /** Returns the sentence for something that does not exist. */
    protected String notFound(Visit visit, NoSuchElementException missing) {
        return missing.getMessage();
    }

    @Override
    public final void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Visit visit = Visit.of(request);
        View view;
        try {
            view = view(visit);
        } catch (NoSuchElementException missing) {
            view = problem(visit, new NoSuchElementException(notFound(visit, missing)));
        } catch (RuntimeException refused) {
            view = problem(visit, refused);
        }
        send(response, visit, view);
    }

    public static void send(HttpServletResponse response, Visit visit, View view) throws IOException {
        if (view.model() instanceof Problem problem) {
            response.setStatus(problem.status());
        }
        Templates.send(response, new View(view.template(), (Record) LimitedView.of(view.model(), visit.operator())));
    }

    /** Returns the page for a refusal. Any other exception is thrown again. */
    public static View problem(Visit visit, RuntimeException failure) {
        int status;
        if (failure instanceof NoSuchElementException) {
            status = 404;
        } else if (failure instanceof IllegalArgumentException) {
            status = 400;
        } else if (failure instanceof SecurityException) {
            status = 403;
        } else if (failure instanceof JournalUnavailableException) {
            status = 503;
        } else if (failure instanceof PortRefusedException || failure instanceof IllegalStateException) {
            status = 409;
        } else {
            throw failure;
        }
        return new View("problem",
                new Problem(visit, status, Wording.message(failure, Audience.PAGE, visit.operator())));
    }

    /** Returns the page for a link or form that has led a browser to the API, which has refused it. */
    public static String problemOfApi(HttpServletRequest request, int status, String text) {
        Visit asked = Visit.of(request);
        Link link = asked.link().at(asked.link().path() + Objects.toString(request.getPathInfo(), ""));
        Visit visit = new Visit(link, asked.caller(), asked.requester(), asked.token());
        return Templates.render(new View("problem", new Problem(visit, status, text)));
    }
}
