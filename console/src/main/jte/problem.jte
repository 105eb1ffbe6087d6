<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.ViewServlet
@import java.util.List
@param ViewServlet.Problem problem
!{Link link = problem.visit().link();}
!{Link history = Link.to(link.root() + "history");}
<%-- the console's id for an MQ message adds a suffix to the JMSMessageID --%>
!{List<String> ids = link.all("id").stream().map(id -> id.replaceFirst("^(ID:[0-9a-f]{48})-.*", "$1")).toList();}
@template.layout.page(visit = problem.visit(), title = problem.title(), content = @`
  <div class="heading"><h1>${problem.title()}</h1></div>
  <p class="problem">${problem.text()}</p>
  <p class="buttons">
    @if(ids.size() == 1 && link.path().equals("job"))
      <a class="button" href="${history.with("job", ids).href()}">Look for this job in the history</a>
    @elseif(ids.size() == 1)
      <a class="button" href="${history.with("messageId", ids).href()}">Look for this message in the history</a>
    @endif
    <a class="button" href="${link.root()}./">Go to the ports</a>
  </p>
`)
