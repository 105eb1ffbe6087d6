<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.console.pages.port.QueueHead
@param QueueHead queue
!{Visit visit = queue.visit();}
<div id="list" class="card" data-part="${visit.link().href()}" data-port="${visit.get("name")}"
     data-ordered="${queue.ordered() ? "yes" : null}">
  @for(String warning : queue.warnings())<p class="notice warn"><bdi>${warning}</bdi></p>@endfor
  @if(queue.rows().isEmpty())
    <p class="empty">No messages. Messages being delivered are not shown.</p>
  @else
    <table>
      <thead>
        <tr><th>Message</th><th>Put</th><th class="number">Size</th><th>Details</th><td></td></tr>
      </thead>
      <tbody>
      @for(QueueHead.Row row : queue.rows())
        <tr data-key="${row.id()}" data-queued>
          <td class="tight"><a href="${visit.link().at("port/message").with("id", row.id()).href()}"
                 title="${row.id()}"><code>${Format.shortId(Format.or(row.id(), "No id"))}</code></a></td>
          <td>@template.part.time(row.putTime())</td>
          <td class="number">${Format.size(row.length())}</td>
          <td class="fill quiet">
            <bdi>${Format.or(row.format(), "No format")}</bdi> · ${row.persistent() ? "persistent" : "non-persistent"}
            @if(!queue.place().equals("INPUT"))· from ${Format.or(row.origin(), "an unknown queue")}@endif
            @if(row.backoutCount() > 0)
              · <span class="toned bad">rolled back ${Format.count(row.backoutCount(), "time")}</span>
              (BackoutCount)
            @endif
          </td>
          <td>@if(!queue.inOutage())@template.port.actions(visit, row.id(), queue.place())@endif</td>
        </tr>
      @endfor
      </tbody>
    </table>
    <p id="listed-above" class="heading quiet" hidden>Messages that are shown above are left out here.</p>
    @if(queue.rows().size() == QueueHead.SIZE)
      <p class="heading quiet">These are the first ${QueueHead.SIZE}. The backstop command lists more.</p>
    @endif
  @endif
</div>
