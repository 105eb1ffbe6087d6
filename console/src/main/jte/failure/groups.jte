<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.FailureGroup
@import io.github.backstop.fleet.internal.member.FleetPort
@import io.github.backstop.console.pages.failure.FailuresServlet
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@import java.util.List
@param FailuresServlet.Groups page
!{Visit visit = page.visit();}
!{List<FailureGroup> groups = page.found().groups();}
!{String title = Format.count(page.found().total(), "failed message");}
@template.layout.page(visit = visit, title = title, section = "failures", content = @`
  @template.failure.heading(visit)
  <div id="live" data-part="${visit.link().href()}" data-title="${title}">
    @template.part.journal(page.journal())
    @template.part.indexing(page.found().freshness())
    @template.part.freshness(page.found().freshness())
    @if(!page.retrying().isEmpty())
      <p class="notice warn buttons" data-key="retrying"><b>Still retrying:</b>
        @for(FleetPort port : page.retrying())
          <a href="${Link.port(port.name()).href()}#retrying"
             >${Format.count(port.figures().retrying(), "message")} of <bdi>${port.name()}</bdi></a>
        @endfor
      </p>
    @endif
    <div class="card">
      @if(groups.isEmpty())
        <p class="empty">No messages found on backout or dead-letter queues.</p>
      @else
        <table class="groups">
          <thead>
            <tr><th class="number">Messages</th><th>Cause</th><th>Where</th><th>First</th><th>Last</th><td></td></tr>
          </thead>
          <tbody>
          @for(FailureGroup group : groups)
            !{Link members = Link.to("messages").with("port", visit.get("port")).with("group", group.id());}
            <tr data-key="${group.id()}">
              <td class="number count">${Format.number(group.count())}</td>
              <td class="fill">
                <a class="cause" href="${members.href()}">${group.cause().title()}</a>
                @template.failure.variant(group.cause().title(), group.cause().variant().codes(),
                    group.count(), group.cause().variant().holdsOtherTexts(), group.cause().variant().pattern(),
                    group.example(), group.cause().frame())
                @template.failure.expiry("The first expires at", group.firstExpiry())
                <p class="quiet">${group.cause().isKnown() ? group.cause().advice()
                    : "The journal has no failure for these messages."}</p>
              </td>
              <td class="tight">
                @for(List<String> names : List.of(group.ports(), group.queues()))
                  <span class="two-lines where" title="${String.join(", ", names)}">${String.join(", ", names)}</span>
                @endfor
              </td>
              <td data-label="First">@template.part.time(group.firstFailure())</td>
              <td data-label="Last">@template.part.time(group.newest())</td>
              <td>
                @if(visit.operator())
                  <p class="buttons">@template.failure.actions(visit, members.at("confirm"))</p>
                @endif
              </td>
            </tr>
          @endfor
          </tbody>
        </table>
        <p class="heading quiet">${title} in ${Format.count(groups.size(), "group")}</p>
      @endif
    </div>
  </div>
`)
