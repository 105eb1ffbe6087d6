<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.fleet.journal.JournalStatus
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.common.privacy.Privacy
@param JournalStatus status
@if(!status.recording())
  <p class="notice info">The journal is turned off. New causes and actions are not recorded.</p>
@elseif(!status.problem().isEmpty())
  <p class="notice warn"><b>Deliveries continue without the journal.</b> <bdi>${status.problem()}</bdi>
    @if(!status.cause().isEmpty())<br><bdi>${status.cause()}</bdi>@endif</p>
@endif
@if(status.dropped() > 0)
  <p class="notice warn"><b>Journal entries dropped: ${Format.number(status.dropped())}.</b>
    Some causes and history are missing. Messages are not affected.</p>
@endif
@for(String warning : Privacy.ofThisServer().warnings())
  <p class="notice warn"><bdi>${warning}</bdi></p>
@endfor
@if(!Privacy.ofThisServer().problem().isEmpty())
  <p class="notice bad"><bdi>${Privacy.ofThisServer().problem()}</bdi></p>
@endif
