<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import gg.jte.Content
@import io.github.backstop.console.pages.body.BodyView
@import io.github.backstop.console.pages.body.Token
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.fleet.ports.PortStory
@import java.util.Map
@param Visit visit
@param BodyView body
@param Content note
!{Link self = visit.link().at(visit.link().root() + visit.link().path()).without("whole");}
<section class="card" id="body" aria-label="Body">
  <div class="heading">
    <h2>Body</h2>
    @if(visit.operator())
      <nav class="tabs" aria-label="Body format">
        @for(String mode : body.modes())
          @template.part.tab(self.with("view", mode).href() + "#body", PortStory.capital(mode),
              mode.equals(body.mode()))
        @endfor
      </nav>
      @if(!body.charset().isEmpty())
        <form class="buttons" action="${self.path()}#body">
          @template.part.hidden(self.without("charset").with("view", body.mode()))
          <label class="quiet" for="charset">Code page (CCSID)</label>
          <select id="charset" name="charset">
            @for(Map.Entry<String, String> page : body.codePages().entrySet())
              <option value="${page.getKey()}" selected="${page.getKey().equals(body.charset())}">${
                  page.getValue()}</option>
            @endfor
          </select>
          <button>Apply</button>
        </form>
      @endif
    @endif
  </div>
  @if(visit.operator())
    <div class="padded stack">
      <pre class="${body.mode()}" tabindex="0">${"\n"}@for(Token token : body.tokens())<%--
        --%>@if(token.style().isEmpty())${token.text()}@else<%--
        --%><span class="${token.style()}">${token.text()}</span>@endif@endfor</pre>
      <p class="quiet">${note}</p>
    </div>
  @else
    <p class="empty">Only operators can see message bodies.</p>
  @endif
</section>
