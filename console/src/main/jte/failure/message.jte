<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.FailedMessage
@import io.github.backstop.console.privacy.Originals
@import io.github.backstop.fleet.queues.MessageContent
@import io.github.backstop.console.pages.failure.MessageServlet
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@param MessageServlet.Page page
!{Visit visit = page.visit();}
!{FailedMessage message = page.detail().message();}
!{MessageContent content = page.detail().content();}
!{Link self = Link.to("message").with("id", message.id());}
@template.layout.page(visit = visit, title = "Message", section = "failures", content = @`
  <p class="crumbs"><a href="failures">Failed messages</a>
    @if(!message.port().isEmpty())
      / <a href="${Link.to("failures").with("port", message.port()).href()}">${message.port()}</a>
    @endif
  </p>
  <div class="heading">
    <h1>${message.deadLetter() ? "Dead letter" : "Message"}</h1>
    <code class="quiet wrap">${message.messageId()}</code>
    <p class="buttons">
      <a class="button" href="${Link.to("history").with("messageId", page.detail().journalKey().messageId()).href()}"
      >History</a>
      @if(visit.operator())
        @if(page.editable())<a class="button" href="${self.at("edit").href()}">Edit and resend</a>@endif
        @template.failure.actions(visit, self.at("confirm"))
      @endif
    </p>
  </div>
  <div class="columns">
    <div>
      @template.failure.cause(message.cause(), page.attempts())
      @template.failure.body(visit, content, page.body(), self.at("api/failed-message/body"))
    </div>
    <div>
      <dl class="card padded facts">
        <dt>Failed</dt><dd>@template.part.time(message.time())</dd>
        @if(message.expires().isPresent())
          <dt>Expires</dt><dd class="toned bad">@template.part.time(message.expires().get())</dd>
        @endif
        @if(!message.port().isEmpty())
          <dt>Port</dt><dd><a href="${Link.port(message.port()).href()}">${message.port()}</a></dd>
        @endif
        <dt>Origin</dt><dd>${Format.or(message.origin(), "Unknown")}</dd>
        <dt>Now on</dt><dd><bdi>${message.queue()}</bdi> <bdi class="quiet">${message.queueManager()}</bdi></dd>
        <dt>Correlation id</dt><dd>${Format.or(message.correlationId(), "None")}</dd>
        @if(visit.operator() && !page.editable())
          <dt>Editing</dt>
          <dd class="quiet">@if(Originals.areAllowed())Off. It needs the system property
            <code>backstop.messages.edit=true</code>.@else The privacy file forbids it.@endif</dd>
        @endif
      </dl>
      <section class="card">
        <div class="heading"><h2>Headers and properties</h2></div>
        @template.part.headers(content.headers())
      </section>
    </div>
  </div>
`)
