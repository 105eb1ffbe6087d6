<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.deadletter.RedrivePage
@import io.github.backstop.console.pages.html.Link
@param RedrivePage page
<div id="live" data-part="${Link.port(page.visit().get("name")).at("dead-letters/state").href()}">
  @if(!page.state().equals("NONE"))
    <section class="redrive notice stack ${page.state().equals("FAILED") ? "bad" : "info"}" data-state="${page.state()}"
             data-status="${page.title()}${page.isRunning() ? "" : ": " + page.redriven() + " of " + page.matched()}">
      <h2>${page.title()}</h2>
      <p><b>${page.redriven()}</b> of ${page.matched()} matches redriven, ${page.refused()} refused;
        ${page.seen()} read${page.isRunning() ? " so far" : ""}.</p>
      @if(!page.lastRefusal().isEmpty())<p><b>Last refusal:</b> <bdi>${page.lastRefusal()}</bdi></p>@endif
      @if(page.isRunning() && page.visit().operator())
        <p><button data-action="cancel-redrive">Cancel</button></p>
      @endif
    </section>
  @endif
</div>
