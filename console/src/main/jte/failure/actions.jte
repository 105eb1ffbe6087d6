<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Link
@param Link confirm
@param String suffix = ""
<a class="button primary" href="${confirm.with("verb", "resend").href()}">Resend${suffix}</a>
<a class="button" href="${confirm.with("verb", "move").href()}">Move${suffix}</a>
<a class="button" href="${confirm.with("verb", "export").href()}">Export${suffix}</a>
<a class="button danger" href="${confirm.with("verb", "delete").href()}">Delete${suffix}</a>
