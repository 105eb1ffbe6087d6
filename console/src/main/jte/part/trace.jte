<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.TraceLinks
@param String traceId
@if(!traceId.isEmpty())
  !{String href = TraceLinks.href(traceId);}
  <p class="wrap"><span class="quiet">Trace</span>
    @if(href.isEmpty())<code>${traceId}</code> <span class="toned warn">${TraceLinks.problem()}</span>
    @else<a href="${href}" rel="noreferrer"><code>${traceId}</code></a>@endif
  </p>
@endif
