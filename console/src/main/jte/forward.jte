<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.LoginServlet
@param LoginServlet.Forward forward
@template.layout.document(title = "Opening", content = @`
  <main class="login">
    <h1 class="brand"><img src="assets/icon.svg" alt="" width="36" height="36">Backstop</h1>
    <p class="card stack"><a class="button primary" href="${forward.address()}">Open the console</a></p>
  </main>
`)
