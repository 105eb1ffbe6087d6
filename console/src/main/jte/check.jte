<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.check.CheckReport
@import io.github.backstop.console.check.CheckServlet
@import io.github.backstop.console.check.FixGroup
@import io.github.backstop.fleet.internal.ports.PortStory
@import java.util.Map
@param CheckServlet.Page page
!{CheckReport report = page.report();}
@template.layout.page(visit = page.visit(), title = "Check", section = "check", content = @`
  <div class="heading">
    <h1>Check</h1>
    <p class="quiet">What can lose, double, reorder, back out or hold a good message. Nothing is changed.</p>
    <p class="buttons">
      @if(page.visit().caller().operatesAll())
        <button data-action="test-webhook">Send a test notification</button>
      @endif
      <a class="button" href="check">Check again</a>
    </p>
  </div>
  <p id="result" class="notice ${report.passed() ? "good" : report.errors() > 0 ? "bad" : "warn"}">
    <b>${report.summary()}</b></p>
  @for(FixGroup group : page.groups())
    !{CheckReport.CheckFinding first = group.first();}
    !{Map<FixGroup.Case, String> cases = group.cases();}
    !{boolean folded = cases.size() > 3;}
    !{boolean oneFix = group.hasOneFix();}
    <section class="card finding">
      <div class="heading">
        <span class="badge ${page.tone(first)}">${page.label(first)}</span>
        <h2><bdi>${PortStory.capital(group.heading())}</bdi></h2>
        <code class="quiet">${group.rules()}</code>
      </div>
      <div class="padded stack">
        @if(group.findings().size() == 1)
          <p>@template.part.sentence(PortStory.capital(first.text()))</p>
          @if(report.servers().size() > 1)<p class="quiet">On <bdi>${String.join(", ", first.servers())}</bdi></p>@endif
        @else
          <details open="${!folded}">
            <summary>${group.findings().size()} findings</summary>
            <ul class="steps">
              @for(FixGroup.Case one : cases.keySet())
                <li><b><bdi>${PortStory.capital(cases.get(one))}</bdi>:</b> @template.part.sentence(one.text()).
                  @if(!oneFix)<b>Fix:</b> ${one.remedy()}.@endif
                  @if(report.servers().size() > 1)<bdi class="quiet">On ${String.join(", ", one.servers())}</bdi>@endif
                  <code class="quiet">${one.rule()}</code></li>
              @endfor
            </ul>
          </details>
        @endif
        @if(folded || oneFix)<p><b>Fix:</b> <bdi>${group.fix()}</bdi></p>@endif
      </div>
    </section>
  @endfor
  <section id="releases" class="card padded stack">
    <h2>Releases</h2>
    @for(CheckReport.ServerReleases one : report.releases())
      <p><b><bdi>${one.server()}</bdi>:</b> ${one.text()}</p>
    @endfor
  </section>
  @if(!report.notChecked().isEmpty())
    <section id="not-checked" class="card padded stack">
      <h2>Not checked</h2>
      <ul class="steps">
        @for(CheckReport.NotChecked gap : report.notChecked())
          <li><b><bdi>${PortStory.capital(gap.subject())}</bdi>:</b> @template.part.sentence(gap.text()).
            <span class="quiet">${PortStory.capital(gap.remedy())}.</span></li>
        @endfor
      </ul>
    </section>
  @endif
`)
