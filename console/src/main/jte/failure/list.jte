<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.FailedMessage
@import io.github.backstop.console.failures.SearchHit
@import io.github.backstop.console.pages.failure.FailuresServlet
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.privacy.Originals
@param FailuresServlet.Listing listing
!{boolean operator = listing.visit().operator();}
!{boolean ofAllPorts = listing.visit().get("port").isEmpty();}
!{boolean ofAllQueues = listing.criteria().coversAllQueues();}
<%-- After Back, a browser would restore the ticks by their position, and so on other messages. --%>
<form action="confirm" class="card selectable" autocomplete="off">
  @if(ofAllQueues)
    <div class="heading">
      <h2>${Format.count(listing.page().total(), "message")} on backout and dead-letter queues</h2>
      <span class="quiet">Each stays until you resend, move or delete it.</span>
    </div>
  @endif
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
          @template.failure.actions(listing.visit(), listing.criteria().confirmation(),
              listing.others().isEmpty() ? " all" : listing.page().total() == 1 ? " this one"
                  : " these " + Format.number(listing.page().total()))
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
        <th class="${ofAllQueues ? null : "extra"}">Now on</th><th class="number">Size</th>
      </tr>
    </thead>
    <tbody>
    @for(FailedMessage message : listing.page().messages())
      !{String shortId = Format.shortId(Format.or(message.messageId(), "No id"));}
      <tr data-key="${message.id()}">
        @if(operator)
          <td class="select">
            <input type="checkbox" name="id" value="${message.id()}" aria-label="Select ${shortId}">
          </td>
        @endif
        @template.failure.cells(message)
        @if(ofAllPorts)
          <td class="tight" data-label="Port"><bdi class="clip">${Format.or(message.port(), "Unknown")}</bdi></td>
        @endif
        <td class="tight" data-label="From"><bdi class="clip">${Format.or(message.origin(), "Unknown")}</bdi></td>
        @if(ofAllQueues)
          <td class="tight" data-label="Now on">
            <span class="clip">${message.queue()}</span>
            <span class="quiet">${Format.label(SearchHit.of(message).state().name())}</span>
          </td>
        @else
          <td class="tight quiet extra"><span class="clip">${message.queue()}</span></td>
        @endif
        <td class="number quiet">${Format.size(message.length())}</td>
      </tr>
    @endfor
    </tbody>
  </table>
  @if(listing.page().total() > listing.page().messages().size())
    <div class="heading">@template.failure.pager(listing.criteria().link(), listing.page())</div>
  @endif
</form>
