<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.NotFoundServlet
@param NotFoundServlet.Page page
@template.layout.document(title = "Not found", root = page.root(), content = @`
  <main class="login">
    <h1 class="brand"><img src="${page.root()}assets/icon.svg" alt="" width="36" height="36">Backstop</h1>
    <div class="card stack">
      <p class="problem">The console has no page at this address.</p>
      <p><a href="${page.root()}">Go to the ports</a></p>
    </div>
  </main>
`)
