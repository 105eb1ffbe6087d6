// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.html;

import io.github.backstop.console.jmx.PortRefusedException;
import io.github.backstop.console.journal.JournalUnavailableException;
import io.github.backstop.console.privacy.LimitedView;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.NoSuchElementException;

/** A servlet that only reads. Pages make their changes through the REST API, which guards and audits them. */
public abstract class ViewServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    /** Shown in place of a view that cannot be served. */
    public record Problem(Visit visit, int status, String title, String text) { }

    protected abstract View view(Visit visit);

    /** Returns the sentence for something that does not exist. */
    protected String notFound(Visit visit, NoSuchElementException missing) {
        return missing.getMessage();
    }

    @Override
    public final void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Visit visit = Visit.of(request);
        View view = viewOrProblem(visit);
        if (view.model() instanceof Problem problem) {
            response.setStatus(problem.status());
        }
        Templates.send(response, new View(view.template(),
                (Record) LimitedView.of(view.model(), visit.operator())));
    }

    private View viewOrProblem(Visit visit) {
        Problem problem;
        try {
            return view(visit);
        } catch (NoSuchElementException missing) {
            problem = new Problem(visit, 404, "Not found", notFound(visit, missing));
        } catch (IllegalArgumentException invalid) {
            problem = new Problem(visit, 400, "Invalid request", invalid.getMessage());
        } catch (SecurityException forbidden) {
            problem = new Problem(visit, 403, "Not allowed", forbidden.getMessage());
        } catch (JournalUnavailableException unavailable) {
            problem = new Problem(visit, 503, "The journal is unavailable", unavailable.getMessage());
        } catch (PortRefusedException | IllegalStateException refused) {
            problem = new Problem(visit, 409, "Request refused", refused.getMessage());
        }
        return new View("problem", problem);
    }
}
