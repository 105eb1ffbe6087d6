<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.port.PortPage
@import io.github.backstop.console.pages.port.PortRow
@import io.github.backstop.fleet.member.Diagnosis
@import io.github.backstop.fleet.member.FleetPort
@import io.github.backstop.fleet.ports.PortStory
@import io.github.backstop.fleet.ports.QueueSignal
@import io.github.backstop.port.failure.FailureCause
@import io.github.backstop.port.status.QueueFill
@import io.github.backstop.port.status.Reason
@import java.util.List
@param PortPage page
!{FleetPort port = page.row().fleet();}
!{Reason refusal = Reason.parse(port.refusal());}
!{PortRow row = page.row();}
!{List<Diagnosis> diagnoses = row.diagnoses();}
@for(int i = row.awaitsRestart() ? 1 : 0; i < diagnoses.size(); i++)
  !{Diagnosis diagnosis = diagnoses.get(i);}
  !{String headline = i == 0 ? row.headline(diagnosis) : PortStory.capital(diagnosis.problem());}
  <section id="${i == 0 ? "trouble" : null}" class="notice stack ${i == 0 ? row.tone() : "warn"}"
           data-key="diagnosis ${i}">
    <h2 class="toned"><bdi>@template.part.sentence(headline)</bdi></h2>
    @if(!diagnosis.cause().isEmpty())
      <pre tabindex="0">${FailureCause.explained(row.brief(Format.unqualified(diagnosis.cause())))}</pre>
    @endif
    @if(i == 0)
      @template.port.remedy(page.visit(), row, !page.waiting().lists(row.port().lastFailedMessageId()))
    @else
      @template.part.advice(diagnosis)
    @endif
  </section>
@endfor
@if(!port.isMissing())
  @if(row.port().missingQueue().isKnown())
    <section class="notice stack warn" data-key="advice">
      <h2 class="toned"><bdi>${PortStory.capital(row.port().missingQueue().problem())}</bdi></h2>
      <p>No failed message can be moved there.</p>
      @template.part.fix("Next:", row.port().missingQueue().fix().steps())
    </section>
  @endif
  @if(page.row().unknownDepths().isPresent())
    <p class="notice idle" data-key="depths"><bdi>${page.row().unknownDepths().get()}</bdi></p>
  @endif
  @for(QueueSignal queue : page.row().signals().queues())
    @if(queue.place().equals("INPUT") && queue.fill().isHigh())
      <section class="notice stack warn" data-key="filling ${queue.queueManagerId()}">
        <h2 class="toned">${page.subscription().map(name -> "Subscription " + name + ": queue").orElse("Queue")} <bdi>${queue.label()}</bdi> ${queue.fill().text()}</h2>
        <p>${PortStory.capital(QueueFill.DANGER)}.</p>
        <p><b>Next:</b> ${PortStory.capital(QueueFill.REMEDY)}.</p>
      </section>
    @endif
  @endfor
  @if(port.servers() < port.expectedServers() || !port.refusal().isEmpty())
    <section class="notice stack warn" data-key="absent">
      <p><b>It is deployed on ${port.servers()} of the ${Format.count(port.expectedServers(), "server")} that should
        have it.</b> <bdi>${refusal.line()}</bdi></p>
      @template.part.details(refusal)
      <p>Retire the port only where it was removed on purpose.</p>
      @if(page.visit().operator())
        <p class="buttons"><button data-action="retire">Retire it on the others</button></p>
      @endif
    </section>
  @endif
@endif
