<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.LoginServlet
@param LoginServlet.Form form
@template.layout.document(title = "Log in", content = @`
  <main class="login">
    <h1 class="brand"><img src="assets/icon.svg" alt="" width="36" height="36">Backstop</h1>
    <form method="post" action="login" class="card stack">
      @if(!form.problem().isEmpty())<p class="problem" role="alert">${form.problem()}</p>@endif
      <input type="hidden" name="token" value="${form.token()}">
      <label class="field">User
        <input id="user" name="user" autocomplete="username" autocapitalize="none" spellcheck="false" required
               autofocus>
      </label>
      <label class="field">Password
        <input id="password" name="password" type="password" autocomplete="current-password" required>
      </label>
      <button class="primary">Log in</button>
    </form>
    <p class="quiet">Use an account of the application server in the group <code>backstop-operator</code> or
      <code>backstop-viewer</code>.</p>
  </main>
`)
