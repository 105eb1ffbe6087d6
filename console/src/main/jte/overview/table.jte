<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.console.pages.port.Overview
@import io.github.backstop.console.pages.port.PortRow
@import io.github.backstop.fleet.ports.PendingTransactions
@import io.github.backstop.fleet.watch.WatchSettings
@import io.github.backstop.port.status.Condition
@import java.util.List
@param Overview overview
!{Visit visit = overview.visit();}
!{boolean several = overview.servers().areSeveral();}
!{List<PendingTransactions.Branch> branches = overview.transactions().all();}
<div id="live" data-part="${visit.link().at("ports").href()}" data-title="${overview.title()}">
  <div class="heading">
    <h1>Listener ports</h1>
    @if(!overview.rows().isEmpty())
      <span class="${overview.down() > 0 ? "pill bad" : overview.stuck() > 0 ? "pill warn" : "quiet"}">${
          overview.summary()}</span>
      @if(overview.total(false) > 0)
        <a class="pill warn" href="failures">${Format.number(overview.total(false))} backed out</a>
      @endif
      @if(overview.total(true) > 0)
        <a class="pill warn" href="messages?place=DEAD_LETTER">${Format.count(overview.total(true), "dead letter")}</a>
      @endif
      @template.part.indexing(overview.failures().freshness())
      @if(visit.operator())
        <p class="buttons">
          <span id="selection-count" class="quiet"></span>
          <button data-action="start-selected" data-everywhere="${several ? "true" : null}" data-selection
                  disabled>Start selected${several ? " everywhere" : ""}</button>
          <button data-action="stop-selected" data-everywhere="${several ? "true" : null}" data-selection
                  disabled>Stop selected${several ? " everywhere" : ""}</button>
        </p>
      @endif
    @endif
  </div>
  <div>
    @for(String warning : overview.servers().orphanedBranches())
      <p class="notice bad"><bdi>${warning}</bdi></p>
    @endfor
    @if(!branches.isEmpty())
      <details class="notice bad" data-key="transactions">
        <summary><b>${Format.count(branches.size(), "transaction")} in doubt.</b>
          Backstop retries until the queue manager or database answers, unless an entry names a remedy.</summary>
        @for(PendingTransactions.Branch branch : branches)
          <p><bdi>${branch.sentence().whole()}</bdi> <code>${branch.xid()}</code></p>
        @endfor
      </details>
    @endif
    @template.part.servers(overview.servers())
    @template.part.journal(overview.journal())
    @if(!WatchSettings.problemOfThisServer().isEmpty())
      <p class="notice bad"><bdi>${WatchSettings.problemOfThisServer()}</bdi></p>
    @endif
    @template.part.freshness(overview.failures().freshness())
  </div>
  <div class="card">
    @if(overview.rows().isEmpty())
      <p class="empty"><b>No listener port runs in this server.</b><br>
        Deploy a message-driven bean that uses Backstop, or start a Spring application of this fleet.<br>
        If you have done so, search the server log for lines that start with <code>BSTP</code>.</p>
    @else
      <table class="ports${several ? " fleet" : ""}" aria-label="Listener ports">
        <thead>
          <tr>
            @if(visit.operator())
              <td class="select">
                <input type="checkbox" id="select-all" autocomplete="off" aria-label="Select all ports">
              </td>
            @endif
            @template.overview.column(overview.order(), "name", "Port")
            @template.overview.column(overview.order(), "state", "Condition")
            @if(several)<th class="number" title="On how many servers the port has that condition">Servers</th>@endif
            @template.overview.column(overview.order(), "queue", "Queue", "extra")
            @template.overview.column(overview.order(), "waiting", "Queued", "number",
                "CURDEPTH of the input queue")
            @template.overview.column(overview.order(), "backedOut", "Backed out", "number")
            @template.overview.column(overview.order(), "deadLettered", "Dead-lettered", "number")
            @template.overview.column(overview.order(), "oldest", "Oldest of all", "number",
                "Of the queued, backed-out and dead-lettered messages")
            <th title="The last 15 minutes">
              <span class="toned good">Commits</span> /
              <span class="toned bad">failures</span></th>
            <th class="cause">Cause</th>
            @if(visit.operator())
              <th class="number">@if(several)All servers@else<span class="hidden">Actions</span>@endif</th>
            @endif
          </tr>
        </thead>
        <tbody>@for(PortRow row : overview.rows())@template.overview.row(visit, row, overview.servers())@endfor</tbody>
      </table>
    @endif
  </div>
  <dl id="meanings" class="facts quiet" data-key="meanings">
    @for(Condition condition : overview.rows().stream().map(PortRow::condition).filter(one -> one != Condition.STARTED)
        .distinct().sorted().toList())
      <dt>${condition.label()}</dt><dd>${condition.meaning()}</dd>
    @endfor
  </dl>
</div>
