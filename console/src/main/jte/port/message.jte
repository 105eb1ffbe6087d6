<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.console.pages.port.QueuedMessagePage
@param QueuedMessagePage page
!{Visit visit = page.visit();}
!{String port = Link.port(visit.get("name")).with("tab", page.place()).href();}
@template.layout.page(visit = visit, title = "Message", section = "ports", content = @`
  <p class="crumbs"><a href="../">Ports</a> / <a href="../${port}">${visit.get("name")}</a></p>
  <div class="heading" data-port="${visit.get("name")}" data-next="${port}"
       data-ordered="${page.ordered() ? "yes" : null}">
    <h1>Message</h1>
    <code class="quiet wrap">${visit.get("id")}</code>
    <a href="${Link.to("../history").with("messageId", visit.get("id")).href()}">History</a>
    @if(page.refusal().isEmpty())@template.port.actions(visit, visit.get("id"), page.place())@endif
  </div>
  <div class="columns">
    <div>
      @if(page.failure().isPresent())
        !{QueuedMessagePage.LastFailure failure = page.failure().get();}
        <section class="card padded stack">
          <h2>Failed at delivery ${failure.deliveryCount()}
            <span class="quiet">@template.part.backoutCount(failure.deliveryCount())</span></h2>
          <pre tabindex="0">${failure.cause()}</pre>
          <p class="buttons quiet">Attempts: @for(String time : failure.times())@template.part.time(time)@endfor</p>
        </section>
      @endif
      @if(page.refusal().isEmpty())
        @template.part.body(visit, page.body(), @`@if(!page.complete())Only the start of the body is shown.@endif`)
      @endif
    </div>
    <section class="card">
      @if(page.refusal().isEmpty())
        <div class="heading"><h2>Headers and properties</h2></div>
        @template.part.headers(page.headers())
      @else
        <div class="heading"><h2>Body and headers</h2></div>
        <p class="padded quiet">They cannot be read: <bdi>${page.refusal().get()}</bdi></p>
      @endif
    </section>
  </div>
`)
