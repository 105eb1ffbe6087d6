<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.Freshness
@param Freshness freshness
@if(freshness.warnings().size() > 2)
  <details class="notice warn">
    <summary>Failed messages may be out of date: ${freshness.warnings().size()} warnings</summary>
    @for(String warning : freshness.warnings())<p>${warning}</p>@endfor
  </details>
@else
  @for(String warning : freshness.warnings())<p class="notice warn">${warning}</p>@endfor
@endif
