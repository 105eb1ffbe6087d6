<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.ViewServlet
@param ViewServlet.Problem problem
@template.layout.page(visit = problem.visit(), title = problem.title(), content = @`
  <div class="heading"><h1>${problem.title()}</h1></div>
  <p class="problem">${problem.text()}</p>
  @if(problem.visit().link().path().equals("job"))
    <p><a href="${Link.to("history").with("job", problem.visit().link().all("id")).href()}">Look for this job in the
      history</a></p>
  @endif
`)
