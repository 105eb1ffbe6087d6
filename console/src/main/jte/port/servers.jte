<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.port.PortPage
@import io.github.backstop.console.pages.port.Servers
@import io.github.backstop.fleet.member.Diagnoses
@import io.github.backstop.fleet.member.Diagnosis
@import io.github.backstop.fleet.member.ServerPort
@param PortPage page
<div class="card" data-key="on-servers">
  <table aria-label="Servers">
    <thead>
      <tr><th>Server</th><th>Condition</th><th class="number">Committed</th><th class="number">Rolled back</th>
        <th class="number">Sessions</th><th>Cause</th>
        @if(page.visit().operator())<th><span class="hidden">Actions</span></th>@endif</tr>
    </thead>
    <tbody>
    @for(ServerPort port : page.onServers())
      !{String name = port.server().name();}
      <tr data-key="${port.server().id()}">
        <th scope="row" class="tight"><a href="${page.visit().link().at("port").with("server", port.server().id())
            .href()}"><bdi>${name}</bdi></a></th>
        @if(port.server().answers())
          <td><span class="badge ${port.condition().tone()}">${port.condition().label()}</span></td>
          <td class="number" data-label="Committed">${Format.number(port.figures().committed())}</td>
          <td class="number" data-label="Rolled back">${Format.number(port.figures().rolledBack())}</td>
          <td class="number" data-label="Sessions">
            ${port.figures().activeSessions()} of ${port.figures().maximumSessions()}</td>
          <td class="fill">
            @if(!port.condition().kind().isHealthy())
              !{Diagnosis diagnosis = Diagnoses.of(page.row().name(), port);}
              @template.part.sentence(Diagnosis.sentence(diagnosis.problem()))
              @if(page.row().diagnoses().stream().map(Diagnosis::cause).noneMatch(diagnosis.cause()::equals))
                <bdi class="quiet">${page.row().brief(Format.unqualified(diagnosis.cause()))}</bdi>
              @endif
            @endif
            @if(port.figures().retrying() > 0)
              <a href="${page.visit().link().at("port").with("server", port.server().id()).href()}#retrying"
                 >${Format.number(port.figures().retrying())} waiting for a retry</a>
            @endif
          </td>
          @if(page.visit().operator())
            <td><p class="buttons">
              <button data-action="start" data-server="${port.server().id()}" data-server-name="${name}"
                      aria-label="Start on ${name}" disabled="${!port.condition().mayStart()}">Start</button>
              <button data-action="stop" data-server="${port.server().id()}" data-server-name="${name}"
                      aria-label="Stop on ${name}" disabled="${!port.condition().mayStop()}">Stop</button>
            </p></td>
          @endif
        @else
          <td><span class="badge ${Servers.tone(port.server())}">${Servers.label(port.server())}</span></td>
          <td class="quiet" colspan="${page.visit().operator() ? 5 : 4}">${port.condition().label()} when last seen,
            @template.part.time(port.server().lastSeen())</td>
        @endif
      </tr>
    @endfor
    </tbody>
  </table>
</div>
