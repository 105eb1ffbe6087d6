<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.JobState
@import io.github.backstop.console.failures.SearchProgress
@import io.github.backstop.console.pages.html.Format
@param SearchProgress search
!{String read = Format.number(search.scanned()) + " of " + Format.count(search.total(), "message");}
@if(search.state() == JobState.RUNNING)
  <div id="search" class="notice info searching">
    @if(search.total() == 0)
      <span>Searching: looking at the queues</span>
      <progress aria-label="Search"></progress>
    @else
      <span>Searching: ${read}</span>
      <progress value="${search.scanned()}" max="${search.total()}" aria-label="Search"></progress>
    @endif
    <button data-action="cancel-search" data-key="${search.id()}">Cancel</button>
  </div>
@elseif(search.state() == JobState.DONE)
  <p id="search" class="hidden" data-status="Search finished">Searched ${read}.</p>
  @if(!search.problem().isEmpty())<p class="notice warn">${search.problem()}</p>@endif
@else
  <p id="search" class="notice warn">Search ${search.state() == JobState.CANCELLED ? "cancelled" : "incomplete"}${
    search.total() == 0 ? "" : " after " + read}. More messages may match. <bdi>${search.problem()}</bdi></p>
@endif
