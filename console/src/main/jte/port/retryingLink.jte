<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.fleet.member.FleetPort
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@param FleetPort port
@param String id
!{Link link = Link.port(port.name()).at("port/message").with("id", id);}
<a href="${link.href()}" title="${id}"><code>${Format.shortId(id)}</code></a>
