<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.MessagePage
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@param Link first
@param MessagePage page
<b class="range">${Format.number(page.offset() + Math.min(1, page.messages().size()))}–<%--
  --%>${Format.number(page.offset() + page.messages().size())} of ${Format.number(page.total())}</b>
@if(page.offset() > 0)<a data-page href="${first.href()}">First</a>@endif
@if(!page.previous().isEmpty())
  <a data-page rel="prev" href="${first.with("cursor", page.previous()).href()}">Previous</a>
@endif
@if(!page.next().isEmpty())<a data-page rel="next" href="${first.with("cursor", page.next()).href()}">Next</a>@endif
