<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.port.FailureLines
@import io.github.backstop.console.pages.port.PortPage
@import io.github.backstop.console.pages.port.PortRow
@import io.github.backstop.fleet.member.FleetStop
@import io.github.backstop.fleet.member.PortFigures
@import io.github.backstop.fleet.ports.PortView
@import io.github.backstop.fleet.ports.QueueSignal
@import io.github.backstop.port.management.OpenForecast
@import java.util.Optional
@param PortPage page
!{Optional<OpenForecast> forecast = page.settings().configuration().onFailure();}
!{Optional<Long> reached = page.settings().reachedThreshold().filter(any -> !page.row().countsMoves());}
!{PortRow row = page.row();}
!{PortView port = row.port();}
!{PortFigures figures = row.fleet().figures();}
!{Link self = Link.port(port.name());}
!{Link failures = Link.to("failures").with("port", port.name());}
<div id="live" data-part="${page.visit().link().at("port/state").href()}" data-title="${page.title()}"
     data-queues="${row.queuesVersion()}" data-port="${port.name()}"
     data-ordered="${row.fleet().keepsOrder() ? "yes" : null}">
  <div class="heading" data-status="${port.name()}: ${row.state()}">
    <h1>${port.name()}</h1>
    <span class="badge ${row.tone()}">${row.state()}</span>
    @if(page.servers().areSeveral())
      <span class="quiet">on ${row.share()} ${row.fleet().expectedServers() == 1 ? "server" : "servers"}</span>
    @elseif(!row.fleet().isMissing())
      <span class="quiet">${port.isStarted() && !row.condition().isHealthy() ? "started" : "since"}
        @template.part.time(port.isPaused() ? port.pause().since() : port.stateSince())</span>
    @endif
    <p class="buttons">
      <a class="button" href="${failures.at("history").href()}">History</a>
      @if(!row.fleet().isMissing())<a class="button" href="${failures.at("explain").href()}">Explain</a>@endif
      @if(page.visit().operator())@template.port.controls(row, page.servers())@endif
    </p>
  </div>
  <p id="meaning" class="quiet meaning">${row.state()}: ${row.condition().meaning()}</p>
  @if(!page.servers().problem().isEmpty())@template.part.servers(page.servers())@endif
  @if(row.fleet().stoppedEverywhere().isPresent())
    !{FleetStop stop = row.fleet().stoppedEverywhere().get();}
    <p id="stopped-everywhere" class="notice idle" data-key="stopped-everywhere"><b>Stopped everywhere</b> by
      <bdi>${stop.operator()}</bdi>, @template.part.time(stop.at())<br>It stays stopped on a server that starts later.
    </p>
  @endif
  @template.port.trouble(page)
  @if(row.isStandby())
    <p id="standby" class="notice idle" data-key="standby"><b>Another consumer has the queue to itself.</b>
      A standby takes over when the queue is free.</p>
  @endif
  @if(!page.settings().dropped().isEmpty())
    <p id="dropped" class="notice warn" data-key="dropped"><bdi>${page.settings().dropped()}</bdi></p>
  @endif
  @if(!row.isStoppedBySaved())
    @if(row.saved().isPresent())@template.port.saved(page, row.saved().get())@endif
    @if(forecast.isPresent() && !row.awaitsRestart())@template.port.forecast(page, forecast.get())@endif
  @endif
  <div class="columns level">
    <dl class="card padded numbers">
      <div><dt>Queued (CURDEPTH)</dt><dd>@template.port.count(row.waiting(), self, "")@template.port.age(row)</dd></div>
      <div><dt>Backed out</dt><dd>@template.port.count(row.backedOut(), failures)</dd></div>
      <div><dt>Dead-lettered</dt><dd>@template.port.count(row.deadLettered(), failures)</dd></div>
      <div><dt>Oldest queued or failed</dt><dd>${row.oldest().map(Format::age).orElse("–")}</dd></div>
      <div><dt>Last 15 minutes</dt><dd>@template.port.chart(row.chart())</dd></div>
      @if(!row.fleet().isMissing())
      <div><dt>Delivered</dt><dd>${Format.number(figures.delivered())}</dd></div>
      <div><dt>Committed</dt><dd>${Format.number(figures.committed())}</dd></div>
      <div><dt>Rolled back</dt><dd>${Format.number(figures.rolledBack())}</dd></div>
      @if(reached.isPresent())
        <div><dt>Reached BOTHRESH${page.settings().onServer()}</dt><dd>${Format.number(reached.get())}</dd></div>
      @endif
      @if(row.countsMoves() || figures.moved() > 0)
        <div><dt>Moved by the port</dt><dd>${Format.number(figures.moved())}</dd></div>
      @elseif(reached.isEmpty())
        <div><dt>Moved by the provider</dt>
          <dd class="quiet" title="The provider does not report the messages that it moves">not counted</dd></div>
      @endif
      @if(figures.movedByOperators() > 0)
        <div><dt>Moved by hand</dt><dd>${Format.number(figures.movedByOperators())}</dd></div>
      @endif
      <div><dt>Sessions</dt><dd>${figures.activeSessions()} of ${figures.maximumSessions()}</dd></div>
      @endif
    </dl>
    <dl class="card padded facts">
      <dt>Bean</dt><dd>${Format.or(port.application(), "Unknown")}</dd>
      <dt>Destination</dt><dd>${Format.or(port.destination(), "None")}</dd>
      @if(page.subscription().isPresent())<dt>Subscription</dt><dd>${page.subscription().get()}</dd>@endif
      @if(row.source() != PortRow.Source.NONE)
      <dt>Capacity (MAXDEPTH)</dt><dd>${row.signals().input().map(QueueSignal::capacity).filter(most -> most >= 0)
          .map(most -> Format.count(most, "message")).orElse("Unknown")}</dd>
      <dt>Backout queue (BOQNAME)</dt><dd>${
          row.signals().backout().map(QueueSignal::queue).orElse("None known")}</dd>
      <dt>Dead-letter queue (DEADQ)</dt>
      <dd>
        @if(row.signals().deadLetter().isPresent() && page.visit().caller().seesAll())
          <a href="${self.at("dead-letters").href()}">${row.signals().deadLetter().get().queue()}</a>
        @else
          ${row.signals().deadLetter().map(QueueSignal::queue).orElse("None known")}
        @endif
      </dd>
      @if(forecast.isEmpty())
      <dt>Maximum retries</dt><dd>${port.maximumRetries() < 0 ? "No limit" : Format.number(port.maximumRetries())}</dd>
      @endif
      @endif
    </dl>
  </div>
  @template.port.waiting(page)
  @if(!page.onServers().isEmpty())@template.port.servers(page)@endif
  @if(!row.signals().members().isEmpty())@template.port.members(row.signals())@endif
  @if(row.diagnoses().isEmpty() && !page.servers().areSeveral())@template.port.everywhere(page.visit(), port)@endif
  @if(port.hasFailure() && !row.isBlocked())
    <details class="card padded">
      <summary>Last failure</summary>
      <div class="stack">
        @template.port.failure(row)
        <pre tabindex="0">${FailureLines.of(port.lastFailure())}</pre>
      </div>
    </details>
  @endif
  @if(!row.fleet().isMissing())
  <nav class="tabs" aria-label="Port">
    @template.part.tab(self.href(), "Queued", page.tab().equals("INPUT"))
    @template.part.tab(self.with("tab", "BACKOUT").href(), "Backed out", page.tab().equals("BACKOUT"))
    @template.part.tab(self.with("tab", "DEAD_LETTER").href(), "Dead letters", page.tab().equals("DEAD_LETTER"))
    @template.part.tab(self.with("tab", "events").href(), "Events", page.tab().equals("events"))
    @template.part.tab(self.with("tab", "settings").href(), "Settings", page.tab().equals("settings"))
  </nav>
  @endif
  @if(page.tab().equals("events"))@template.port.events(page.events())@endif
  @if(page.tab().equals("settings"))@template.port.settings(page.settings())@endif
</div>
