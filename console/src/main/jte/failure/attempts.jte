<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.fleet.journal.Failure
@import io.github.backstop.fleet.journal.JournalEntry
@import java.util.List
@import java.util.Optional
@param Optional<List<JournalEntry>> attempts
!{List<JournalEntry> known = attempts.orElse(List.of());}
@if(attempts.isEmpty())
  <p class="notice warn">The journal is unavailable, so the exception cannot be shown.</p>
@elseif(known.isEmpty())
  <p class="quiet">The journal has no failed delivery of this message.</p>
@endif
@for(JournalEntry attempt : known.subList(0, Math.min(known.size(), 20)))
  !{Failure failure = attempt.failure().orElseThrow();}
  <details open="${attempt.id() == known.get(0).id()}">
    <summary class="wrap"><b>Delivery ${failure.deliveryCount()}</b>
      <span class="quiet">@template.part.backoutCount(failure.deliveryCount()) · @template.part.time(attempt.at()) · <bdi>${failure.bean()}</bdi> on
        <bdi>${attempt.server()}</bdi></span></summary>
    <pre tabindex="0">${Format.or(failure.trace(), attempt.text())}</pre>
    @template.part.trace(failure.traceId())
  </details>
@endfor
@if(known.size() > 20)<p class="quiet">Earlier attempts are in the history.</p>@endif
