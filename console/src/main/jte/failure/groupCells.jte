<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.FailureGroup
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@import java.util.List
@param Visit visit
@param FailureGroup group
@param Link members
<td class="tight">
  @for(List<String> names : List.of(group.ports(), group.queues()))
    <span class="two-lines where" title="${String.join(", ", names)}">${String.join(", ", names)}</span>
  @endfor
</td>
<td data-label="First">@template.part.time(group.firstFailure())</td>
<td data-label="Last">@template.part.time(group.newest())</td>
<td>
  @if(visit.operator())
    <p class="buttons">@template.failure.actions(visit, members.at("confirm"))</p>
  @endif
</td>
