<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.FailedMessage
@import io.github.backstop.console.pages.failure.FailuresServlet
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.privacy.Originals
@param FailuresServlet.Listing listing
!{boolean operator = listing.visit().operator();}
!{boolean ofAllPorts = listing.visit().get("port").isEmpty();}
<form action="confirm" class="card selectable">
  <div class="heading">
    @template.failure.pager(listing.criteria().link(), listing.page())
    @if(operator)
      <p class="buttons with-selection">
        <span id="selection-count" class="quiet"></span>
        <button class="primary" name="verb" value="resend">Resend</button>
        @if(listing.visit().caller().operatesAll())<button name="verb" value="move">Move</button>@endif
        @if(Originals.areAllowed())<button name="verb" value="export">Export</button>@endif
        <button class="danger" name="verb" value="delete">Delete</button>
      </p>
      @if(listing.isComplete())
        <p class="buttons without-selection">
          @template.failure.actions(listing.visit(), listing.criteria().confirmation(), " all")
        </p>
      @endif
    @endif
  </div>
  <table aria-label="Failed messages">
    <thead>
      <tr>
        @if(operator)<td class="select"><input type="checkbox" id="select-all" aria-label="Select this page"></td>@endif
        <th>Message</th><th>Correlation id</th><th>Failed</th><th>Cause</th>
        @if(ofAllPorts)<th>Port</th>@endif<th>Origin</th>
        <th class="extra">Now on</th><th class="number">Size</th>
      </tr>
    </thead>
    <tbody>
    @for(FailedMessage message : listing.page().messages())
      !{String shortId = Format.shortId(Format.or(message.messageId(), "No id"));}
      !{String correlation = message.correlationId();}
      <tr data-key="${message.id()}">
        @if(operator)
          <td class="select">
            <input type="checkbox" name="id" value="${message.id()}" aria-label="Select ${shortId}">
          </td>
        @endif
        <td class="tight"><a href="${Link.to("message").with("id", message.id()).href()}"
                             title="${message.messageId()}"><code>${shortId}</code></a></td>
        <td class="tight"><span class="clip" title="${correlation}">
          ${correlation.startsWith("ID:") ? Format.shortId(correlation.replaceFirst("(00)+$", "")) : correlation}
        </span></td>
        <td class="quiet">@template.part.time(message.time())</td>
        <td class="fill"><span class="clip" title="${message.detail()}">
          <bdi>${Format.unqualified(message.cause().title())}</bdi>
          <bdi class="quiet">${Format.besideClass(message.cause().title(), message.detail())}</bdi>
        </span>@template.failure.expiry("Expires at", message.expires())</td>
        @if(ofAllPorts)
          <td class="tight" data-label="Port"><bdi class="clip">${Format.or(message.port(), "Unknown")}</bdi></td>
        @endif
        <td class="tight" data-label="From"><bdi class="clip">${Format.or(message.origin(), "Unknown")}</bdi></td>
        <td class="tight quiet extra"><span class="clip">${message.queue()}</span></td>
        <td class="number quiet">${Format.size(message.length())}</td>
      </tr>
    @endfor
    </tbody>
  </table>
  @if(listing.page().total() > listing.page().messages().size())
    <div class="heading">@template.failure.pager(listing.criteria().link(), listing.page())</div>
  @endif
</form>
