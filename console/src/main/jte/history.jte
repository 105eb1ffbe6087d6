<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.fleet.journal.JournalEntry
@import io.github.backstop.console.pages.HistoryServlet
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.fleet.text.ShortText
@param HistoryServlet.Page page
!{Visit visit = page.visit();}
!{Link newest = visit.link().without("before");}
!{String kind = visit.get("kind");}
@template.layout.page(visit = visit, title = "History", section = "history", content = @`
  <div class="heading">
    <h1>History</h1>
    @if(page.isOfOneMessage())
      <p class="buttons">
        <a class="button" href="${Link.to("messages").with("port", visit.get("port"))
            .with("text", visit.get("messageId")).href()}">Find it on the queues</a>
        @if(visit.operator() && page.hasErasable())
          <button class="danger" data-action="erase-history" data-message="${visit.get("messageId")}"
          >Erase this message's history</button>
        @endif
      </p>
    @endif
  </div>
  @template.part.journal(page.journal())
  <nav class="tabs" aria-label="Kind of entry">
    @template.part.tab(newest.without("kind").href(), "All", kind.isEmpty())
    @template.part.tab(newest.with("kind", "EVENT").href(), "Port events", kind.equals("EVENT"))
    @template.part.tab(newest.with("kind", "ACTION").href(), "Audit", kind.equals("ACTION"))
    @template.part.tab(newest.with("kind", "FAILURE").href(), "Failures", kind.equals("FAILURE"))
    @template.part.tab(newest.with("kind", "MOVE").href(), "Moves", kind.equals("MOVE"))
    @template.part.tab(newest.with("kind", "COMMIT").href(), "Processed after all", kind.equals("COMMIT"))
  </nav>
  <form action="history" class="card padded search">
    <input type="hidden" name="kind" value="${kind}">
    @template.part.field("port", "Port", visit.get("port"))
    @template.part.field("messageId", "Message id", visit.get("messageId"))
    @template.part.field("job", "Job", visit.get("job"))
    @template.part.field("operator", "User", visit.get("operator"))
    <label class="field">From
      <input type="datetime-local" step="1" name="from" data-instant="${visit.get("from")}"></label>
    <label class="field">Before
      <input type="datetime-local" step="1" name="to" data-instant="${visit.get("to")}"></label>
    <button>Filter</button>
    @if(!newest.without("kind").parameters().isEmpty())
      <a class="button" href="${Link.to("history").with("kind", kind).href()}">Clear</a>
    @endif
  </form>
  @if(!page.now().isEmpty())<p id="now" class="notice info"><bdi>${page.now()}</bdi></p>@endif
  <div class="card">
    @if(page.entries().isEmpty())
      <p class="empty">No entries.</p>
    @else
      <table>
        <thead>
          <tr><th>Time</th><th>Kind</th><th>Port</th><th>What happened</th><th>Message</th><th>Server</th></tr>
        </thead>
        <tbody>
        @for(JournalEntry entry : page.entries())
          <tr>
            <td class="quiet">@template.part.time(entry.at())</td>
            <td><span class="badge ${entry.failure().isPresent() || entry.code().matches(".*[WE]") ? "warn" : "info"}"
                      title="${entry.code()}">${Format.label(entry.kind().name())}</span></td>
            <td class="tight">
              @if(!entry.port().isEmpty())<a href="${Link.port(entry.port()).href()}">${entry.port()}</a>@endif
              @if(entry.failure().isPresent())<bdi class="quiet clip">${entry.failure().get().queue()}</bdi>@endif
            </td>
            <td class="fill">
              @if(entry.failure().isPresent())
                <details>
                  <summary>${ShortText.cut(entry.text())}</summary>
                  <pre tabindex="0">${entry.failure().get().trace()}</pre>
                    @template.part.trace(entry.failure().get().traceId())
                </details>
              @else
                <bdi>@template.part.sentence(ShortText.cut(entry.text()))</bdi>
                @if(!entry.text().contains(entry.operator()))
                  <span class="quiet">· by <bdi>${entry.operator()}</bdi></span>
                @endif
                @if(!entry.job().isEmpty())
                  · <a href="${Link.to("job").with("id", entry.job()).href()}">job</a>
                @endif
                @if(!entry.detail().isEmpty())<p class="wrap quiet"><bdi>${entry.detail()}</bdi></p>@endif
              @endif
            </td>
            <td class="tight">@if(!entry.messageId().isEmpty())
              <a href="${Link.to("history").with("messageId", entry.messageId()).href()}"
                 title="${entry.messageId()}"><code>${Format.shortId(entry.messageId())}</code></a>
            @endif</td>
            <td class="quiet tight"><span class="clip" title="${entry.server()}">${entry.server()}</span></td>
          </tr>
        @endfor
        </tbody>
      </table>
    @endif
  </div>
  <nav class="buttons" aria-label="Pages">
    @if(!visit.get("before").isEmpty())<a class="button" href="${newest.href()}">Newest</a>@endif
    @if(page.older().isPresent())<a class="button" rel="next" href="${page.older().get().href()}">Older</a>@endif
  </nav>
`)
