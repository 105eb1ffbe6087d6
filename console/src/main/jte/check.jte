<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.check.CheckReport
@import io.github.backstop.console.check.CheckServlet
@import io.github.backstop.fleet.internal.ports.PortStory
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
  @for(CheckReport.CheckFinding finding : report.findings())
    <section class="card">
      <div class="heading">
        <span class="badge ${page.tone(finding)}">${page.label(finding)}</span>
        <h2><bdi>${PortStory.capital(finding.subject())}</bdi></h2>
        <p class="buttons quiet"><code>${finding.rule()}</code></p>
      </div>
      <div class="padded stack">
        <p>@template.part.sentence(PortStory.capital(finding.text()))</p>
        <p><b>Fix:</b> ${finding.remedy()}</p>
        @if(report.servers().size() > 1)
          <p class="quiet">On <bdi>${String.join(", ", finding.servers())}</bdi></p>
        @endif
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
