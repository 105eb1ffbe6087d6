<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.fleet.ports.MessageCount
@param MessageCount count
@param Link link
@param String style = "toned bad"
@if(count.value() > 0)
  <a class="${style}" href="${link.href()}">${Format.number(count.value())}${count.atLeast() ? "+" : ""}</a>
@elseif(count.value() == 0)
  <span class="quiet">0</span>
@else
  <span class="quiet" role="img" title="Not known" aria-label="Not known">–</span>
@endif
