<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@param Visit visit
!{String port = visit.get("port");}
!{Link groups = Link.to("failures").with("port", port);}
<div class="heading">
  <h1>Failed messages@if(!port.isEmpty()) of <a href="${Link.port(port).href()}">${port}</a>@endif</h1>
  @if(!port.isEmpty())<a href="${visit.link().without("port").without("cursor").href()}">Show all ports</a>@endif
</div>
<nav class="tabs" aria-label="Failed messages">
  @template.part.tab(groups.href(), "By cause", visit.link().path().equals("failures"))
  @template.part.tab(groups.at("messages").href(), "List and search", visit.link().path().equals("messages"))
</nav>
