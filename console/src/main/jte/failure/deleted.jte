<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.DeletedMessage
@import io.github.backstop.console.pages.failure.MessageServlet
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@param MessageServlet.Deleted page
!{Visit visit = page.visit();}
!{DeletedMessage message = page.message();}
!{String messageId = message.journalKey().messageId();}
@template.layout.page(visit = visit, title = "Message in the trash", section = "jobs", content = @`
  <p class="crumbs"><a href="jobs">Jobs</a></p>
  <div class="heading">
    <h1>Message in the trash</h1>
    <code class="quiet wrap">${messageId}</code>
    <p class="buttons">
      <a class="button" href="${Link.to("history").with("messageId", messageId).href()}">History</a>
      @if(visit.operator() && !message.edited())
        <button class="primary" data-action="restore-message" data-key="${message.content().id()}">Restore</button>
      @endif
    </p>
  </div>
  @if(!message.edited())
    <p class="notice idle">A restore puts it at the end of <bdi>${message.from()}</bdi>, with BackoutCount 0.</p>
  @endif
  <div class="columns">
    <div>
      <section class="card" id="cause">
        <div class="heading"><h2>Failed deliveries</h2></div>
        <div class="padded stack">@template.failure.attempts(page.attempts())</div>
      </section>
      @template.failure.body(visit, message.content(), page.body(),
          Link.to("api/deleted-message/body").with("id", message.content().id()))
    </div>
    <div>
      <dl class="card padded facts">
        <dt>Port</dt>
        <dd>@if(message.port().isEmpty())Unknown@else<%--
          --%><a href="${Link.port(message.port()).href()}">${message.port()}</a>@endif</dd>
        <dt>Was on</dt><dd><bdi>${message.from()}</bdi></dd>
        <dt>Now on</dt><dd><bdi>${message.queue()}</bdi></dd>
        <dt>${message.edited() ? "Edited" : "Deleted"} by</dt>
        <dd><a id="kept-by" href="${Link.to("job").with("id", message.job()).href()}">See its job</a></dd>
        <dt>Purge</dt>
        @if(message.purgedAt().isPresent())
          <dd>@template.part.time(message.purgedAt().get())</dd>
        @else
          <dd>None, because somebody has tried to bring it back</dd>
        @endif
      </dl>
      <section class="card">
        <div class="heading"><h2>Headers and properties</h2></div>
        @template.part.headers(message.content().headers())
      </section>
    </div>
  </div>
`)
