// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.check;

import io.github.backstop.console.pages.html.Link;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.ViewServlet;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.ports.PortStory;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The page of {@code backstop check}. Each visit asks the queue managers, so the page does not refresh itself. */
@WebServlet("/check")
public class CheckServlet extends ViewServlet {

    private static final long serialVersionUID = 1L;

    @Inject transient Fleet fleet;

    public record Page(Visit visit, CheckReport report) {

        public List<ProblemGroup> groups() {
            return ProblemGroup.of(report.findings());
        }

        /** Returns the address of the port's page, or null for any other subject. */
        public String href(String subject) {
            return report.ports().stream().filter(port -> subject.equals("port " + port)).findFirst()
                    .map(port -> Link.port(port).href()).orElse(null);
        }

        public String tone(CheckReport.CheckFinding finding) {
            return switch (finding.severity()) {
                case "ERROR" -> "bad";
                case "WARNING" -> "warn";
                default -> "idle";
            };
        }

        public String label(CheckReport.CheckFinding finding) {
            return PortStory.capital(finding.severity().toLowerCase(Locale.ROOT));
        }
    }

    @Override
    protected View view(Visit visit) {
        return new View("check", new Page(visit, Check.run(fleet, fleet.isShared(), Set.of())));
    }
}
