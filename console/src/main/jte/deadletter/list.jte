<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.deadletter.DeadLetterList
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@import java.util.List
@import java.util.Map
@param DeadLetterList list
!{Visit visit = list.visit();}
!{Link page = Link.port(visit.get("name")).at("dead-letters");}
!{int count = list.letters().size();}
!{List<Map.Entry<DeadLetterList.Kind, Long>> kinds = list.kinds();}
!{int named = Math.min(kinds.size(), DeadLetterList.KINDS_SHOWN);}
<div id="list" class="card" data-part="${visit.link().href()}">
  @if(count == 0)
    <p class="empty">No dead letters match. Messages in use by another program are not shown.</p>
  @else
    <div class="heading">
      <h2>${count == DeadLetterList.LIMIT ? "At least " : ""}${Format.count(count, "dead letter")}</h2>
      @if(named > 1)
        @for(Map.Entry<DeadLetterList.Kind, Long> kind : kinds.subList(0, named))
          <a class="pill info wrap" href="${page.with("filter", kind.getKey().filter()).href()}">
            <b>${kind.getValue()}</b> for <bdi>${kind.getKey().destination()}</bdi>: ${kind.getKey().reason()}</a>
        @endfor
        @if(kinds.size() > named)<span>and ${Format.count(kinds.size() - named, "other kind")}</span>@endif
      @endif
    </div>
    <table>
      <thead>
        <tr><th>Message</th><th>Time</th><th>Reason</th><th>Put by</th><th class="number">Size</th><td></td></tr>
      </thead>
      <tbody>
      @for(DeadLetterList.Letter letter : list.shown())
        !{DeadLetterList.Kind kind = letter.kind();}
        <tr data-key="${letter.id()}">
          <td class="tight"><a href="${page.at("dead-letters/message").with("id", letter.id()).href()}"
                               title="${letter.id()}"><code>${Format.shortId(letter.id())}</code></a></td>
          <td>@template.part.time(letter.putTime())</td>
          @if(!letter.hasHeader())
          <td class="fill">It has no dead-letter header (MQDLH), so it cannot be redriven.
            <a href="${Link.to("message").with("id", letter.id()).href()}">Resend, move or delete it</a>.</td>
          @else
          <td class="fill">For <b><bdi>${Format.or(kind.destination(), "no queue")}</bdi></b><%--
            --%>@if(!kind.manager().isEmpty()) at <bdi>${kind.manager()}</bdi>@endif: ${letter.explanation()}.
            <code class="quiet">${kind.reason()}</code></td>
          @endif
          <td class="tight">${letter.putBy()}</td>
          <td class="number">${Format.size(letter.length())}</td>
          <td>
            @if(visit.operator() && letter.hasHeader())
              <button data-action="redrive" data-message="${letter.id()}">Redrive</button>
            @endif
          </td>
        </tr>
      @endfor
      </tbody>
    </table>
    <p class="heading">
      <span class="quiet">${list.shown().size()} shown</span>
      @if(list.shown().size() < count)
        <a href="${visit.link().at("dead-letters").with("all", "true").href()}">Show all ${count}</a>
      @endif
      <a href="messages?place=DEAD_LETTER">Search and page through dead letters</a>
    </p>
  @endif
</div>
