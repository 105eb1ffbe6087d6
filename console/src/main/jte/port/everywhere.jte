<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.fleet.ports.PortView
@param Visit visit
@param PortView port
@if(port.hasCluster())
  <p class="buttons">
    <span>Stops with other servers: ${port.cluster()}</span>
    @if(visit.operator())
      <button data-action="start-everywhere" aria-label="Start everywhere ${port.name()}">Start everywhere</button>
      <button data-action="stop-everywhere" aria-label="Stop everywhere ${port.name()}">Stop everywhere</button>
    @endif
  </p>
@endif
