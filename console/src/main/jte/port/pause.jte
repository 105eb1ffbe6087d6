<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.fleet.internal.ports.PortView
@param Visit visit
@param PortView port
<pre tabindex="0">${port.pause().cause()}</pre>
@if(!port.pause().problem().isEmpty())<p>The last attempt failed: <bdi>${port.pause().problem()}</bdi></p>@endif
<p><b>Next attempt:</b>
  @if(port.pause().nextAttempt().isEmpty())running now@else@template.part.time(port.pause().nextAttempt())@endif</p>
@if(port.waitsAtMessage())
  <p>No message may pass the one that has failed. The port resumes by itself when that message succeeds or is moved.</p>
@else
  <p>Messages wait on the queue, and the port resumes by itself when the cause is gone.</p>
@endif
@if(visit.operator() && !port.waitsAtMessage())
  <p class="buttons">
    <button data-action="try-now" aria-label="Try now ${port.name()}">Try now</button>
    <button data-action="dismiss-outage" aria-label="This is no outage ${port.name()}">This is no outage</button>
  </p>
@endif
