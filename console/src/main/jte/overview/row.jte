<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.console.pages.port.PortRow
@import io.github.backstop.console.pages.port.RowCause
@import io.github.backstop.console.pages.port.Servers
@import java.util.List
@param Visit visit
@param PortRow row
@param Servers servers
!{Link failures = Link.to("failures").with("port", row.name());}
<tr class="${row.tone()}${row.needsAttention() ? " attention" : ""}" data-key="${row.name()}" data-port="${row.name()}"
    data-state="${row.state()}" data-status="${row.name()}: ${row.state()}"
    data-ordered="${row.fleet().keepsOrder() ? "yes" : null}">
  @if(visit.operator())
    <td class="select">
      <input type="checkbox" value="${row.name()}" autocomplete="off" aria-label="Select ${row.name()}">
    </td>
  @endif
  <th scope="row"><a class="clip" href="${Link.port(row.name()).href()}" title="${row.name()}">${row.name()}</a></th>
  <td><span title="${row.condition().meaning()}" class="badge ${row.tone()}">${row.state()}</span></td>
  @if(servers.areSeveral())<td class="number" data-label="Servers">${row.share()}</td>@endif
  <td class="quiet tight extra"><span class="clip">${row.port().destination()}</span></td>
  <td class="number${row.waiting().value() > 0 ? "" : " zero"}" data-label="Queued">
    @template.port.count(row.waiting(), Link.port(row.name()), "")@template.port.age(row)
  </td>
  <td class="number${row.backedOut().value() > 0 ? "" : " zero"}" data-label="Backed out">
    @template.port.count(row.backedOut(), failures)
  </td>
  <td class="number${row.deadLettered().value() > 0 ? "" : " zero"}" data-label="Dead-lettered">
    @template.port.count(row.deadLettered(), failures)
  </td>
  <td class="number" data-label="Oldest of all">${row.oldest().map(Format::age).orElse("")}</td>
  <td class="wide-only">@template.port.chart(row.chart())</td>
  <td class="fill">
    !{RowCause cause = RowCause.of(row);}
    !{boolean twoLines = !cause.below().isEmpty();}
    !{List<RowCause.Part> last = twoLines ? cause.below() : cause.beside();}
    @if(twoLines)<p class="beside">@template.overview.line(cause.beside(), true)</p>@endif
    @if(cause.opens())
      <details>
        <summary class="${twoLines ? "below" : null}">@template.overview.line(last, false)</summary>
        @template.port.remedy(visit, row)
      </details>
    @elseif(!last.isEmpty())
      <p class="${twoLines ? "below" : null}">@template.overview.line(last, true)</p>
    @endif
  </td>
  @if(visit.operator())
    <td class="actions">
      <p class="buttons">@template.port.controls(row, servers, servers.areSeveral() ? "" : " everywhere")</p></td>
  @endif
</tr>
