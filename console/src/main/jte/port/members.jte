<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.fleet.ports.MemberView
@import io.github.backstop.fleet.ports.PortSignals
@import java.util.List
@import java.util.Map
@param PortSignals port
!{Map<String, String> labels = Map.of("INPUT", "Queued", "BACKOUT", "Backed out", "DEAD_LETTER", "Dead letters");}
<div class="card">
  <table aria-label="Members">
    <thead>
      <tr><th>Member</th><th>State</th><th class="number">Queued</th><th class="number">Backed out</th>
        <th class="number">Dead letters</th><th>Address</th></tr>
    </thead>
    <tbody>
    @for(MemberView member : port.members())
      <tr>
        <th scope="row">${Format.or(member.queueManager(), "Unknown")}</th>
        <td><span class="badge ${member.tone()}">${member.label()}</span></td>
        @for(String place : List.of("INPUT", "BACKOUT", "DEAD_LETTER"))
          <td class="number" data-label="${labels.get(place)}">${port.queue(place, member)
              .map(queue -> Format.number(queue.depth())).orElse("–")}</td>
        @endfor
        <td class="fill">
          <code>${member.addresses()}</code>
          @if(!member.problem().isEmpty())<span class="quiet">${member.problem()}</span>
          @elseif(!member.unanswered().isEmpty())<span class="quiet">No new connection: ${member.unanswered()}</span>@endif
          @if(member.primary())<span class="quiet">Redrives cover only this member.</span>@endif
        </td>
      </tr>
    @endfor
    </tbody>
  </table>
</div>
