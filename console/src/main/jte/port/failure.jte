<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.port.PortRow
@import io.github.backstop.fleet.ports.PortView
@param PortRow row
!{PortView port = row.port();}
!{Link message = row.isBlocked() ? Link.port(port.name()).at("port/message").with("id", port.lastFailedMessageId())
    : Link.to("history").with("messageId", port.lastFailedMessageId());}
<p data-listed="${row.isBlocked() ? port.lastFailedMessageId() : null}">
  @if(!port.lastFailedMessageId().isEmpty())
    <a href="${message.href()}"><code>${port.lastFailedMessageId()}</code></a>
  @endif
  <span class="quiet">delivery ${port.lastFailedDeliveryCount()}
    @template.part.backoutCount(port.lastFailedDeliveryCount()), @template.part.time(port.lastFailureTime())</span>
</p>
