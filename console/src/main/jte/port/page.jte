<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.port.PortPage
@param PortPage page
@template.layout.page(visit = page.visit(), title = page.title(), section = "ports", content = @`
  <p class="crumbs"><a href="./">Ports</a></p>
  @template.port.state(page)
  @if(page.list().isPresent())@template.part.loading(page.list().get())@endif
  @if(page.tab().equals("DEAD_LETTER") && page.visit().caller().seesAll())
    <p><a href="${Link.port(page.row().name()).at("dead-letters").href()}">All dead letters of the queue manager</a></p>
  @endif
`)
