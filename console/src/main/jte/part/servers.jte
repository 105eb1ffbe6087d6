<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.port.Servers
@import io.github.backstop.fleet.member.Diagnosis
@import io.github.backstop.fleet.member.GoneServers
@import io.github.backstop.fleet.member.FleetServer
@param Servers servers
!{long gone = servers.count(FleetServer.Presence.GONE);}
!{long left = servers.count(FleetServer.Presence.LEFT);}
@if(!servers.problem().isEmpty())
  <p id="alone" class="notice warn" data-key="alone"><b>Only the server <bdi>${servers.self()}</bdi> is shown.</b>
    The others cannot be reached without the database, so Start and Stop cover this server alone.</p>
@elseif(servers.areSeveral())
  <details id="servers" class="notice ${gone > 0 ? "warn" : "idle"}" data-key="servers">
    <summary><b>${Format.count(servers.count(FleetServer.Presence.PRESENT), "server")}${
        gone > 0 ? ", " + gone + " gone" : ""}${left > 0 ? ", " + left + " shut down" : ""}.</b>
      This page comes from <bdi>${servers.self()}</bdi>.</summary>
    @for(FleetServer server : servers.all())
      <p><span class="badge ${Servers.tone(server)}">${Servers.label(server)}</span> <bdi>${server.name()}</bdi>
        <span class="quiet">${server.releases().text()}${server.answers() ? "" : ";"}</span>
        @if(!server.answers())<span class="quiet">last seen @template.part.time(server.lastSeen())</span>@endif</p>
    @endfor
    @for(Diagnosis silent : GoneServers.diagnoses(FleetServer.gone(servers.all())))
      <p><bdi>${silent.text()}</bdi></p>
    @endfor
  </details>
@endif
