<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.FailedMessage
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@param FailedMessage message
!{String shortId = Format.shortId(Format.or(message.messageId(), "No id"));}
!{String correlation = message.correlationId();}
<td class="tight"><a href="${Link.to("message").with("id", message.id()).href()}"
                     title="${message.messageId()}"><code>${shortId}</code></a></td>
<td class="tight"><span class="clip" title="${correlation}">
  ${Format.shortCorrelation(correlation)}
</span></td>
<td class="quiet">@template.part.time(message.time())</td>
<td class="fill"><span class="clip" title="${message.detail()}">
  <bdi>${Format.unqualified(message.cause().title())}</bdi>
  <bdi class="quiet">${Format.besideClass(message.cause().title(), message.detail())}</bdi>
</span>@template.failure.expiry("Expires at", message.expires())</td>
