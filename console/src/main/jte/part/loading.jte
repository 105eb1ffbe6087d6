<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Link
@param Link link
<div id="list" class="card" data-part="${link.href()}"><p class="empty" role="status">Loading…</p></div>
