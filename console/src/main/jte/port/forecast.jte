<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.port.PortPage
@import io.github.backstop.port.explain.Quantities
@import io.github.backstop.port.management.OpenForecast
@import io.github.backstop.port.status.Condition
@param PortPage page
@param OpenForecast forecast
!{boolean timed = forecast.retryForSeconds() > 0;}
!{int threshold = forecast.queueThreshold();}
<section id="forecast" class="card padded stack" data-key="forecast">
  <h2 class="quiet">When a message keeps failing${page.settings().onServer()}</h2>
  @if(page.settings().condition() == Condition.PAUSED)
    <p class="outcome">Nothing is moved while the port is paused.</p>
    <p>Afterwards: ${forecast.outcome()}</p>
  @else
    <p class="outcome">${forecast.outcome()}</p>
  @endif
  <dl class="limits">
    @if(timed)
      <div><dt>Retry time</dt><dd>${Quantities.time(forecast.retryForSeconds())}</dd></div>
      <div><dt>Order</dt><dd>${forecast.mode().equals("ordered") ? "Kept" : "Not kept"}</dd></div>
    @endif
    @if(!timed || forecast.maximumRetries() >= 0)
      <div><dt>Maximum retries</dt><dd>${
          forecast.maximumRetries() < 0 ? "No limit" : Format.number(forecast.maximumRetries())}</dd></div>
    @endif
    @if(timed ? threshold > 0 : threshold >= 0)
      <div><dt>BOTHRESH</dt><dd>${threshold == 0 ? "0 (none)" : Format.number(threshold)}${
          forecast.thresholdAtStart() == threshold ? "" : ", was " + forecast.thresholdAtStart()}</dd></div>
    @endif
    @if(forecast.portThreshold() >= 0)
      <div><dt>backoutThreshold</dt><dd>${Format.number(forecast.portThreshold())}</dd></div>
    @endif
  </dl>
  @if(!forecast.queueChange().isEmpty())
    <div class="notice warn stack">
      <p>${forecast.queueChange()}</p>
      @if(page.settings().pending().isEmpty())@template.port.apply(page)@endif
    </div>
  @endif
</section>
