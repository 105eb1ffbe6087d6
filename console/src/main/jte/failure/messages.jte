<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.failure.FailuresServlet
@import io.github.backstop.console.pages.html.Visit
@param FailuresServlet.Listing listing
!{Visit visit = listing.visit();}
@template.layout.page(visit = visit, title = "Failed messages", section = "failures", content = @`
  @template.failure.heading(visit)
  @if(listing.criteria().hasAny("group"))
    <p class="notice info">
      @if(listing.group().isPresent())
        @template.failure.group(listing.group().get())
      @else
        <b>This group is empty.</b>
      @endif
      ·
      <a href="${listing.criteria().link().without("group").href()}">Show all causes</a>
    </p>
  @endif
  @template.failure.search(visit, listing.criteria())
  <div id="live" data-part="${listing.isGrowing() ? visit.link().href() : null}">
    @if(listing.page().search().isPresent())@template.failure.progress(listing.page().search().get())@endif
    @template.failure.retrying(listing.retrying())
    <div id="list" data-key="list">
      @template.part.indexing(listing.page().freshness())
      @template.part.freshness(listing.page().freshness())
      @if(listing.page().total() == 0)
        !{String other = listing.retrying().matches().isEmpty() ? "" : "other ";}
        <p class="card empty">No ${other}${listing.isComplete() ? "messages match" : "matches so far"}.<br>
          This list covers backout and dead-letter queues.
          A search for a text or an id alone also covers retrying messages.
          Resent and deleted messages are in the <a href="history?kind=ACTION">audit</a>.</p>
      @else
        @template.failure.list(listing)
      @endif
    </div>
  </div>
`)
