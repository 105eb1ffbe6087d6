<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.port.PortPage
@import io.github.backstop.fleet.ports.WaitingGroup
@import io.github.backstop.fleet.ports.WaitingList
@import java.time.Instant
@param PortPage page
@param WaitingGroup group
!{WaitingList list = page.waiting().list();}
!{String now = Instant.now().toString();}
!{String server = page.waiting().onlyServerOf(group);}
@if(page.visit().operator())
  <p class="buttons">
    <button data-action="retry-group" data-cause="${group.id()}" data-as-of="${now}" data-server="${server}"
            aria-label="Retry all ${group.label()}" disabled="${list.stopped()}">Retry all</button>
    <button data-action="move-group" data-cause="${group.id()}" data-as-of="${now}" data-server="${server}"
            data-count="${group.count()}" data-name="${group.label()}"
            data-outage="${page.row().suspectsOutage() ? "yes" : null}"
            data-everywhere="${server == null && page.row().fleet().servers() > 1 ? "yes" : null}"
            aria-label="Move all ${group.label()}" disabled="${list.stopped()}">Move all</button>
  </p>
@endif
