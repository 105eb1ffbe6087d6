<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.fleet.ports.PortView
@import io.github.backstop.port.status.Condition
@param Visit visit
@param PortView port
@if(!port.pause().detail().isEmpty() && port.details().fault().problem().isEmpty())
  <p>The last attempt failed: <bdi>${port.pause().detail()}</bdi></p>
@endif
<p class="quiet">${port.condition() == Condition.RETRYING ? "Next retry" : "Next test of whether the outage is over"}:
  @if(port.pause().nextAttempt().isEmpty())running now@else@template.part.time(port.pause().nextAttempt())@endif</p>
@if(visit.operator() && port.condition() == Condition.PAUSED)
  <p class="buttons">
    <button data-action="try-now" aria-label="Try now ${port.name()}">Try now</button>
    <button data-action="dismiss-outage" aria-label="This is no outage ${port.name()}">This is no outage</button>
  </p>
@endif
