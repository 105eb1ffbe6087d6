<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.deadletter.RedrivePage
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@param RedrivePage page
!{Visit visit = page.visit();}
!{String port = visit.get("name");}
@template.layout.page(visit = visit, title = "Dead-letter queue", section = "ports", content = @`
  <p class="crumbs"><a href="./">Ports</a> / <a href="${Link.port(port).href()}">${port}</a></p>
  <div class="heading">
    <h1>Dead-letter queue</h1>
    <p class="quiet">All dead letters of this port's queue manager</p>
  </div>
  <div data-port="${port}">
    <form action="dead-letters" class="card padded stack">
      <input type="hidden" name="name" value="${port}">
      <div class="search">
        @template.part.field("filter", "Filter", visit.get("filter"), "For example DESTQ(ORDERS) REASON(MQRC_Q_FULL)")
        <button>Apply</button>
      </div>
      @if(visit.operator())
        <div class="search">
          @template.part.field("most", "Message limit", visit.get("most"), "All matches")
          @template.part.field("perSecond", "Messages per second", visit.get("perSecond"), "No limit")
          <button type="button" data-action="try-redrive">Dry run</button>
          <button type="button" class="primary" data-action="redrive-all">Redrive matches</button>
        </div>
        <p class="quiet">A redrive goes to the queue in the dead-letter header, which may be a backout queue.
          To resend to a port's input queue, use <a href="messages?place=DEAD_LETTER">Failed messages</a>.</p>
      @endif
      <output id="answer" hidden></output>
    </form>
    @template.deadletter.state(page)
    @template.part.loading(visit.link().at("dead-letters/list"))
  </div>
`)
