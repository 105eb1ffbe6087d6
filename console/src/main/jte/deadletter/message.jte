<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.deadletter.DeadLetterPage
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@import java.util.List
@param DeadLetterPage page
!{Visit visit = page.visit();}
!{String list = Link.port(visit.get("name")).at("dead-letters").href();}
@template.layout.page(visit = visit, title = "Dead letter", section = "ports", content = @`
  <p class="crumbs"><a href="../${list}">Dead-letter queue</a></p>
  <div class="heading" data-port="${visit.get("name")}" data-next="${list}">
    <h1>Dead letter</h1>
    <code class="quiet wrap">${visit.get("id")}</code>
    <p class="buttons">
      <a class="button" href="${Link.to("../history").with("messageId", visit.get("id")).href()}">History</a>
      @if(visit.operator() && page.structures().containsKey("MQDLH"))
        <button class="primary" data-action="redrive" data-message="${visit.get("id")}"
          >Redrive to ${Format.or(page.destination(), "its destination")}</button>
      @endif
    </p>
  </div>
  <div class="columns">
    <div>
      @for(String name : page.structures().keySet())
        @if(!name.equals("MQMD"))
          <section class="card">
            <div class="heading"><h2>${name}</h2></div>
            @template.part.headers(page.structures().get(name))
          </section>
        @endif
      @endfor
      <section class="card padded stack">
        <h2>Body: ${page.bodyTitle()}</h2>
        @if(visit.operator())
          <p><a href="${Link.to("../message").with("id", visit.get("id")).href()}#body">Read it as text, download it, or
            resend it to its origin</a></p>
          <pre class="hex" tabindex="0">${page.body()}</pre>
        @else
          <p class="quiet">Only operators can see message bodies.</p>
        @endif
      </section>
    </div>
    <section class="card">
      <div class="heading"><h2>MQMD</h2></div>
      @template.part.headers(page.structures().getOrDefault("MQMD", List.of()))
    </section>
  </div>
`)
