<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.explain.ExplainField
@import io.github.backstop.console.explain.ExplainServlet
@import io.github.backstop.console.explain.Explanations
@import io.github.backstop.console.explain.Stage
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.port.explain.Remedy
@import io.github.backstop.port.explain.Warning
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
        <h2 class="quiet">What happens</h2>
        <p class="outcome">${answer.outcome()}</p>
        @if(page.assumesBackoutQueue())
          <p class="quiet">This assumes that the queue has a BOQNAME. To see what happens without one, choose
            "Does not exist" for the backout queue under More values.</p>
        @endif
        @if(page.assumesDeadLetterQueue())
          <p class="quiet">This assumes that the queue manager has a DEADQ. To see what happens without one, choose
            "Does not exist" for the dead-letter queue under More values.</p>
        @endif
        <ol class="stages" aria-label="Deliveries">
          @for(Stage stage : answer.stages())<li><span class="${stage.tone()}">${stage.text()}</span></li>@endfor
        </ol>
        <ol class="steps">@for(String step : answer.steps())<li>@template.part.sentence(step)</li>@endfor</ol>
        @for(Warning warning : answer.warnings())
          <div class="notice warn stack">
            <p><b>Warning: ${warning.kind().problem()}.</b> <code class="quiet">${warning.kind().name()}</code></p>
            <p class="sentence">${warning.text()}.</p>
            @template.part.fix("Fix:", warning.remedies().get(0).steps())
            @if(warning.remedies().size() > 1)
              <details>
                <summary>Other fixes</summary>
                <div class="stack">
                  @for(Remedy remedy : warning.remedies().stream().skip(1).toList())
                    @template.part.fix("Or:", remedy.steps())
                  @endfor
                </div>
              </details>
            @endif
          </div>
        @endfor
        <details class="quiet" open="${!page.visit().get("port").isBlank() && answer.assumed().contains("BOTHRESH=0")}">
          <summary>Assumed values</summary>
          <p>${Format.or(String.join(", ", answer.assumed()), "None")}</p>
        </details>
      </section>
    @else
      <p class="problem" role="alert">${answer.refusal()}</p>
    @endif
  @endif
  <form method="get" action="explain" class="card padded stack questions">
    <div class="fields">
      <label class="field"><b>Listener port</b> to take the values from
        <input id="port" name="port" value="${page.visit().get("port")}" placeholder="Optional" spellcheck="false">
      </label>
      @for(ExplainField field : ExplainField.USUAL)@template.part.question(page, field)@endfor
    </div>
    <details open="${page.usesOtherFields()}">
      <summary>More values</summary>
      <div class="fields">
        @for(ExplainField field : ExplainField.OTHERS)@template.part.question(page, field)@endfor
      </div>
    </details>
    <p class="buttons">
      <button class="primary" name="run" value="true">Explain</button>
      <span class="quiet">An empty field takes the port's value, or the default.</span>
    </p>
  </form>
`)
