<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.console.privacy.Originals
@param Visit visit
@param Link confirm
@param String suffix = ""
<a class="button primary" href="${confirm.with("verb", "resend").href()}">Resend${suffix}</a>
@if(visit.caller().operatesAll())<a class="button" href="${confirm.with("verb", "move").href()}">Move${suffix}</a>@endif
@if(Originals.areAllowed())<a class="button" href="${confirm.with("verb", "export").href()}">Export${suffix}</a>@endif
<a class="button danger" href="${confirm.with("verb", "delete").href()}">Delete${suffix}</a>
