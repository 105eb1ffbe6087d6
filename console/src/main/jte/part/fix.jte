<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.port.explain.Remedy
@import java.util.List
@param String label
@param List<Remedy.Step> steps
<div class="fix wrap"><b>${label}</b>
  @for(Remedy.Step step : steps)
    @if(!step.text().isEmpty())<bdi>${step.text()}</bdi>@endif
    @if(!step.command().isEmpty())
      <p class="command"><code>${step.command()}</code><button type="button" data-copy>Copy</button></p>
    @endif
  @endfor
</div>
