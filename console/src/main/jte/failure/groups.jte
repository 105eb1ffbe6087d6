<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.FailureGroup
@import io.github.backstop.fleet.member.FleetPort
@import io.github.backstop.console.pages.failure.FailuresServlet
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.port.failure.Variant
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
            !{List<FailureGroup> patterns = page.patternsOf(group);}
            <tr data-key="${group.id()}">
              <td class="number count">${Format.number(group.count())}</td>
              <td class="fill">
                <a class="cause" href="${members.href()}">${group.cause().title()}</a>
                @if(patterns.isEmpty())
                  @template.failure.variant(group.cause().title(), group.cause().variant().codes(), group.count(),
                      group.variants() > 1 || group.cause().variant().holdsOtherTexts(),
                      group.cause().variant().pattern(), group.example(), group.cause().frame())
                @else
                  <p class="quiet">${Format.count(patterns.size(), "pattern")}, listed below</p>
                  <code class="quiet" title="${group.cause().frame()}"
                  >${Format.unqualified(group.cause().frame())}</code>
                @endif
                @template.failure.expiry("The first expires at", group.firstExpiry())
                <p class="quiet sentence">${group.cause().isKnown() ? group.cause().advice()
                    : "The journal has no failure for these messages."}</p>
              </td>
              @template.failure.groupCells(visit, group, members)
            </tr>
            @for(FailureGroup part : patterns)
              !{Link some = members.with("group", part.id());}
              !{Variant variant = part.cause().variant();}
              <tr class="part" data-key="${part.id()}">
                <td class="number"><a href="${some.href()}">${Format.count(part.count(), "message")}</a></td>
                <td class="fill">
                  @template.failure.variant(part.cause().title(), variant.codes(), part.count(),
                      variant.holdsOtherTexts(), variant.pattern(), part.example(), "")
                  @template.failure.expiry("The first expires at", part.firstExpiry())
                </td>
                @template.failure.groupCells(visit, part, some)
              </tr>
            @endfor
          @endfor
          </tbody>
        </table>
        <p class="heading quiet">${title} in ${Format.count(groups.size(), "group")}</p>
      @endif
    </div>
  </div>
`)
