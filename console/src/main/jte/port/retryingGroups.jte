<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.port.PortPage
@import io.github.backstop.fleet.ports.WaitingGroup
@import io.github.backstop.fleet.ports.WaitingList
@param PortPage page
!{WaitingList list = page.waiting().list();}
<table class="groups" aria-label="Retrying messages by cause">
  <thead>
    <tr><th class="number">Messages</th><th>Cause</th>@if(list.clocksRun())<th>Earliest move</th>@endif<td></td></tr>
  </thead>
  <tbody>
  @for(WaitingGroup group : list.groups())
    <tr data-key="${group.id()}">
      <td class="number count">${Format.number(group.count())}</td>
      <td class="fill">
        <a class="cause" href="${page.visit().link().at("port").with("cause", group.id()).href()}#retrying"
           ><bdi>${group.title()}</bdi></a>
        @template.failure.variant(group.title(), group.codes(), group.count(), group.mixed(), group.pattern(),
            group.example(), group.frame())
      </td>
      @if(list.clocksRun())
        <td class="tight" data-label="Earliest move">
          @if(group.firstMove().isEmpty())–@else@template.part.time(group.firstMove())@endif</td>
      @endif
      <td>@template.port.groupActions(page, group)</td>
    </tr>
  @endfor
  </tbody>
</table>
