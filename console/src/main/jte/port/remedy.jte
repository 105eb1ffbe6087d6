<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.console.pages.port.FailureLines
@import io.github.backstop.console.pages.port.PortRow
@import io.github.backstop.fleet.member.Diagnosis
@import io.github.backstop.fleet.member.KnownPort
@import io.github.backstop.fleet.ports.PortView
@import io.github.backstop.port.status.Condition
@param Visit visit
@param PortRow row
@param boolean withActions = true
!{PortView port = row.port();}
!{Diagnosis diagnosis = row.diagnoses().get(0);}
!{String details = row.details(diagnosis);}
<div class="stack">
  @if(row.isHandled())<p>@template.part.sentence(Diagnosis.sentence(row.handled()))</p>@endif
  @template.part.advice(diagnosis)
  @if(row.isExplained() && port.isPaused())@template.port.pause(visit, port)@endif
  @if(row.isExplained() && port.condition() == Condition.RETRYING && port.details().suspect().isKnown())
    !{String suspect = port.details().suspect().id();}
    <p class="buttons" data-key="suspect ${suspect}">
      <span>Read message @template.port.retryingLink(row.fleet(), suspect)</span>
      @if(visit.operator())
        <button data-action="move" data-message="${suspect}" data-place="INPUT" data-retrying="yes"
                title="To the backout queue, or else to the dead-letter queue">Move</button>
      @endif
    </p>
  @endif
  @if(row.isBlocked())
    @template.port.failure(row)
    @if(row.signals().backout().isEmpty() && row.signals().deadLetter().isPresent())
      <p>No backout queue is known. Without one, a move goes to the dead-letter queue
        <bdi>${row.signals().deadLetter().get().queue()}</bdi>.</p>
    @endif
    @if(withActions)@template.port.actions(visit, port.lastFailedMessageId(), "INPUT")@endif
  @endif
  @if(row.fleet().isMissing() && row.fleet().known().flatMap(KnownPort::lastRan).isPresent())
    <p>A server last had it at about @template.part.time(row.fleet().known().flatMap(KnownPort::lastRan).get())</p>
  @endif
  @if(!details.isEmpty())
    <details><summary>Details</summary><pre tabindex="0">${FailureLines.of(details)}</pre></details>
  @endif
  @if(row.isExplained())@template.port.everywhere(visit, port)@endif
</div>
