<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import gg.jte.Content
@import io.github.backstop.console.pages.html.ConsoleVersion
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.console.security.PortRoles
@param Visit visit
@param String title
@param String section = ""
@param Content content
!{String root = visit.link().root();}
!{boolean operator = visit.operator() || visit.caller().roles().operatesAllItSees();}
@template.layout.document(title = title, root = root, content = @`
  <header class="bar">
    <a class="skip" href="#main">Skip to content</a>
    <a class="brand" href="${root}./"><img src="${root}assets/icon.svg" alt="" width="24" height="24">Backstop</a>
    <nav aria-label="Main" class="buttons">
      @template.part.tab(root + "./", "Ports", section.equals("ports"))
      @template.part.tab(root + "failures", "Failed messages", section.equals("failures"))
      @template.part.tab(root + "jobs", "Jobs", section.equals("jobs"))
      @template.part.tab(root + "history", "History", section.equals("history"))
      @template.part.tab(root + "explain", "Explain", section.equals("explain"))
      @if(visit.caller().sees(PortRoles.ALL))@template.part.tab(root + "check", "Check", section.equals("check"))@endif
    </nav>
    <span id="freshness"></span>
    <form action="${root}messages" role="search" aria-label="All queues" class="wide-only">
      <input id="find" type="search" name="text" aria-label="Search all queues"
             placeholder="Search all queues">
    </form>
    <form method="post" action="${root}logout">
      <input type="hidden" name="token" value="${visit.token()}">
      <span><bdi>${visit.caller().user()}</bdi>
        <span class="wide-only">(${operator ? "operator" : "viewer"})</span></span>
      <button>Log out</button>
    </form>
  </header>
  <main id="main" data-token="${visit.token()}">
    <p id="offline" class="notice bad" role="alert" hidden>
      The server does not answer. This page shows the state at <span id="last-answer"></span>.
    </p>
    <noscript><p class="notice warn">Actions and live updates need JavaScript.</p></noscript>
    ${content}
    <p id="announcement" class="hidden" role="status"></p>
    <div id="toast" role="alert" hidden><p></p><button type="button" id="dismiss">Dismiss</button></div>
  </main>
  <footer class="quiet">Backstop ${ConsoleVersion.text()}</footer>
  <dialog id="confirm" aria-labelledby="confirm-title" aria-describedby="confirm-text">
    <form method="dialog" class="stack">
      <h2 id="confirm-title"></h2>
      <p id="confirm-text"></p>
      <p class="buttons">
        <button id="confirm-no">Cancel</button>
        <button id="confirm-yes" class="primary" value="yes"></button>
      </p>
    </form>
  </dialog>
  <script type="module" src="${root}assets/console.js?v=7"></script>
`)
