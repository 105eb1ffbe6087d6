<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.PagePortFilter
@param PagePortFilter.Choice choice
!{boolean history = choice.visit().link().path().equals("history");}
!{String title = history ? "History" : "Failed messages";}
@template.layout.page(visit = choice.visit(), title = title, section = history ? "history" : "failures", content = @`
  <div class="heading"><h1>${title}</h1></div>
  <div class="card padded stack">
    @if(choice.ports().isEmpty())
      <p>None of your ports is on this server.</p>
    @else
      <p>Your role covers some ports only. Choose one.</p>
      <p id="ports" class="buttons">
        @for(String port : choice.ports())
          <a class="button" href="${choice.visit().link().with("port", port).href()}">${port}</a>
        @endfor
      </p>
    @endif
  </div>
`)
