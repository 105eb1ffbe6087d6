<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.check.CheckReport
@import io.github.backstop.console.check.CheckServlet
@import io.github.backstop.console.check.ProblemGroup
@import io.github.backstop.fleet.ports.PortStory
@import java.util.List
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
  @for(ProblemGroup group : page.groups())
    !{CheckReport.CheckFinding first = group.first();}
    <section class="card finding">
      <div class="heading">
        <span class="badge ${page.tone(first)}">${page.label(first)}</span>
        <h2 class="wrap">${first.problem()}</h2>
        <code class="quiet">${first.rule()}</code>
      </div>
      <div class="padded stack">
        !{List<ProblemGroup.Case> cases = List.copyOf(group.cases().keySet());}
        !{int shown = cases.size() > 3 ? 1 : cases.size();}
        @template.part.findings(page, group, cases.subList(0, shown))
        @if(shown < cases.size())
          <details>
            <summary>${cases.size() - shown} more like this</summary>
            <div class="stack">@template.part.findings(page, group, cases.subList(shown, cases.size()))</div>
          </details>
        @endif
        @if(group.hasOneFix())@template.part.fix("Fix:", first.steps())@endif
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
            @template.part.fix("To do:", gap.steps())</li>
        @endfor
      </ul>
    </section>
  @endif
`)
