<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.Preview
@import io.github.backstop.console.pages.failure.JobsServlet
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.fleet.ports.PortStory
@param JobsServlet.Confirmation page
!{String title = PortStory.capital(page.verb()) + " " + Format.count(page.plan().count(), "message");}
!{Link criteria = page.criteria().link();}
!{Preview selected = page.plan().messages();}
!{boolean export = page.verb().equals("export");}
@template.layout.page(visit = page.visit(), title = title, section = "failures", content = @`
  <div class="sheet">
    <p class="crumbs"><a href="failures">Failed messages</a></p>
    <div class="heading"><h1>${title}</h1></div>
    @for(String warning : page.warnings())<p class="notice warn"><bdi>${warning}</bdi></p>@endfor
    @if(page.plan().count() == 0)
      <p class="card empty">No ${page.warnings().isEmpty() ? "" : "other "}messages match.
        They may have left their queue.</p>
    @else
      <form class="card padded stack" action="${export ? "api/failed-messages/export" : null}"
            data-verb="${export ? null : page.verb()}">
        @template.part.hidden(page.selection())
        @if(!page.verb().equals("delete"))<input type="hidden" name="confirm" value="${selected.code()}">@endif
        <dl class="facts">
          @if(page.group().isPresent())
            <dt>Cause</dt>
            <dd>@template.failure.group(page.group().get())</dd>
          @elseif(criteria.parameters().isEmpty())
            <dt>Messages</dt>
            <dd>${page.selection().all("id").isEmpty() ? "All failed messages of all ports" : "Your selection"}</dd>
          @endif
          @for(String name : criteria.without("group").without("port").without("queue").parameters().keySet())
            @if(name.equals("place"))
              <dt>Kind</dt><dd>${criteria.get(name).equalsIgnoreCase("BACKOUT") ? "Backed out" : "Dead letters"}</dd>
            @else
              <dt>${PortStory.capital(name).replace("Id", " id")}</dt><dd>${criteria.get(name)}</dd>
            @endif
          @endfor
          <dt>${selected.ports().size() == 1 ? "Port" : "Ports"}</dt>
          <dd id="ports">@for(String port : selected.ports())<p><bdi>${Format.or(port, "Unknown")}</bdi></p>@endfor</dd>
          <dt>Now on</dt><dd id="queues">${String.join(", ", selected.queues())}</dd>
          @if(page.verb().equals("resend"))@template.job.targets(page.plan().targets(), page.targetNames())@endif
        </dl>
        @template.job.first(selected)
        @template.job.options(page.verb(), page.plan(), page.visit().requester().anyQueue(), page.undoPeriod())
        <output hidden></output>
        <p class="buttons">
          @if(export)
            <button class="primary">${title}</button>
          @else
            <button type="button" class="primary${page.verb().equals("delete") ? " danger" : ""}"
                    data-action="start-job">${PortStory.capital(page.verb())}</button>
            <button type="button" data-action="dry-run">Dry run</button>
          @endif
          <a class="button" href="${criteria.href()}" data-back>Back</a>
        </p>
      </form>
      <div id="live"></div>
    @endif
  </div>
`)
