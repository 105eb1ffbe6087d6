<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.port.PortPage
@import io.github.backstop.console.pages.port.WaitingSection
@import io.github.backstop.fleet.ports.WaitingGroup
@import io.github.backstop.fleet.ports.WaitingList
@import io.github.backstop.fleet.ports.WaitingMessage
@import java.time.Instant
@param PortPage page
!{WaitingSection section = page.waiting();}
!{WaitingList list = section.list();}
!{long total = list.counts().total();}
!{boolean oneCause = page.bannerHasOnlyCause();}
!{boolean causesDiffer = section.causesDiffer();}
<%-- No single message is at fault in a pause. Its own page still has the actions. --%>
!{boolean withActions = page.visit().operator() && !list.paused();}
@if(!section.problem().isEmpty())
  <p class="problem" data-key="retrying-problem">The messages that wait for a retry cannot be listed:
    <bdi>${section.problem()}</bdi></p>
@elseif(total > 0)
  <section id="retrying" class="card" data-key="retrying">
    <div class="heading">
      <h2>${Format.count(total, "message")} ${total == 1 ? "waits" : "wait"} for a retry</h2>
      @if(section.server().isPresent())<span class="quiet">on <bdi>${section.server().get().name()}</bdi></span>@endif
      @if(list.stopped())<span class="quiet">The port retries and moves nothing until it is started.</span>@endif
      @if(oneCause && (total > 1 || !withActions))@template.port.groupActions(page, list.groups().get(0))@endif
    </div>
    @if(!oneCause)@template.port.retryingGroups(page)@endif
    !{String cause = page.visit().get("cause");}
    !{long chosen = cause.isEmpty() ? total
        : list.group(cause).map(WaitingGroup::count).orElse(list.counts().causes().getOrDefault(cause, 0L));}
    !{String label = list.group(cause).map(WaitingGroup::label).orElse(cause);}
    <p class="heading quiet" hidden="${cause.isEmpty() && (total == 1 || oneCause) && total == list.first().size()}">
      <span>${chosen > list.first().size() ? "The first " + list.first().size() + " of " : ""}
        ${Format.count(chosen, "message")}@if(!cause.isEmpty()) with the cause <bdi class="wrap">${label}</bdi>@endif${
        list.clocksRun() ? ", by earliest move" : ""}</span>
      @if(!cause.isEmpty())
        <a href="${page.visit().link().at("port").without("cause").href()}#retrying">Show all causes</a>
      @endif
    </p>
    <div class="scrolling" tabindex="0" role="group" aria-label="Messages that wait for a retry">
    <table>
      <thead>
        <tr><th>Message</th><th class="number">Failures</th><th class="tight">First failure</th>
          <th class="tight">Next retry</th>@if(list.clocksRun())<th class="tight">Earliest move</th>@endif
          @if(causesDiffer)<th>Cause</th>@endif
          @if(withActions)<th><span class="hidden">Actions</span></th>@endif</tr>
      </thead>
      <tbody>
      @for(WaitingMessage message : list.first())
        !{String id = message.messageId();}
        <tr data-key="${id} ${message.since()}" data-listed="${id}">
          <th scope="row" class="tight">@template.port.retryingLink(page.row().fleet(), id)</th>
          <td class="number" data-label="Failures">${Format.number(message.failures())}</td>
          <td class="tight" data-label="First failure">@template.part.time(message.since())</td>
          <td class="tight" data-label="Next retry">
            @if(list.stopped())–
            @elseif(list.paused())After the pause
            @elseif(Instant.parse(message.nextRetry()).isBefore(Instant.now()))When a session is free
            @else@template.part.time(message.nextRetry())@endif</td>
          @if(list.clocksRun())
            <td class="tight" data-label="Earliest move">@template.part.time(message.movesAt())</td>
          @endif
          @if(causesDiffer)
            <td class="fill"><bdi class="clip" title="${message.cause()}">${Format.cause(message.cause())}</bdi></td>
          @endif
          @if(withActions)
            <td class="actions"><p class="buttons">
              <button data-action="retry-waiting" data-message="${id}" data-server="${section.serverId()}"
                      aria-label="Retry now ${id}" disabled="${list.stopped()}">Retry now</button>
              <button data-action="move" data-message="${id}" data-server="${section.serverId()}" data-place="INPUT"
                      data-retrying="${list.stopped() ? null : "yes"}" aria-label="Move ${id}"
                      title="To the backout queue, or else to the dead-letter queue">Move</button>
              <button data-action="skip" data-message="${id}" data-place="INPUT" aria-label="Skip ${id}"
                      title="Put the message at the end of the queue">Skip</button>
              <button class="danger" data-action="delete" data-message="${id}" data-place="INPUT"
                      aria-label="Delete ${id}">Delete</button>
            </p></td>
          @endif
        </tr>
      @endfor
      </tbody>
    </table>
    </div>
  </section>
@endif
