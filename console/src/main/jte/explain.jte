<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.explain.ExplainServlet
@import io.github.backstop.console.explain.Explanations
@import io.github.backstop.console.pages.html.Format
@param ExplainServlet.Page page
@template.layout.page(visit = page.visit(), title = "Explain", section = "explain", content = @`
  <div class="heading">
    <h1>Explain</h1>
    <p class="quiet">Follow a message that always fails. Nothing is changed.</p>
  </div>
  @if(page.answer().isPresent())
    !{Explanations.Answer answer = page.answer().get();}
    @if(answer.refusal().isEmpty())
      <section class="card padded stack">
        <h2>What happens</h2>
        <ol class="steps">@for(String step : answer.steps())<li>@template.part.sentence(step)</li>@endfor</ol>
        @if(!answer.warnings().isEmpty())
          <div class="notice warn stack">
            <h3>Warnings</h3>
            <ul class="steps">@for(String warning : answer.warnings())<li>${warning}</li>@endfor</ul>
          </div>
        @endif
        <p class="quiet">Assumed: ${Format.or(String.join(", ", answer.assumed()), "nothing")}</p>
      </section>
    @else
      <p class="problem" role="alert">${answer.refusal()}</p>
    @endif
  @endif
  <form method="get" action="explain" class="card padded fields">
    @template.part.field("port", "Listener port", page.visit().get("port"), "Optional")
    @for(String name : ExplainServlet.FIELDS)
      @template.part.field(name, name, page.visit().get(name), page.inForce(name))
    @endfor
    <p class="whole buttons">
      <button class="primary" name="run" value="true">Explain</button>
      <span class="quiet">An empty field takes the port's value, or the default.</span>
    </p>
  </form>
`)
