<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.port.PortPage
@import io.github.backstop.port.explain.Quantities
@import io.github.backstop.port.management.SavedSettings
@param PortPage page
@param SavedSettings saved
!{boolean usable = saved.problem().isEmpty();}
@if(!saved.restart().isEmpty())
<p id="saved" class="notice info" data-key="restart"><b>Saved; restart the application</b> to apply
  <code>${saved.restart()}</code>${page.settings().onServer()}.</p>
@else
<section id="saved" class="notice stack ${usable ? "info" : "warn"}" data-key="saved">
  <h2 class="toned">${usable ? "Saved, but not yet active" : "The saved settings cannot be used"}${
      page.settings().onServer()}</h2>
  @for(SavedSettings.SavedValue change : saved.changes())
    <p><code>${change.name()}</code> saved: <b><bdi>${Format.or(Quantities.of(change.saved(), change.unit()), "none")
        }</bdi></b>, active: <bdi>${Format.or(Quantities.of(change.inForce(), change.unit()), "none")}</bdi></p>
  @endfor
  @if(usable)
    <p>Saved values apply when the port next starts${page.settings().stopped() ? "" : " or reconnects"}.</p>
  @else
    <p><bdi>${saved.problem()}</bdi></p>
    <p>A running port keeps the active values, also when it reconnects. A stopped port does not start.</p>
  @endif
  @if(!saved.changes().isEmpty())@template.port.apply(page)@endif
</section>
@endif
