<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.LoginServlet
@import io.github.backstop.console.security.ConsoleSession
@param LoginServlet.Form form
@template.layout.document(title = "Log in", content = @`
  <main class="login">
    <h1 class="brand"><img src="assets/icon.svg" alt="" width="36" height="36">Backstop</h1>
    <form method="post" action="login" class="card stack">
      @if(!form.problem().isEmpty())<p class="problem" role="alert">${form.problem()}</p>@endif
      @if(form.cutOff())
        <p id="cut-off" class="notice warn" role="status"><b>The journal's database is unavailable,</b> so only the
          server that takes your login knows it. If you come back to this form, the proxy needs session affinity.
          Until it has that, use one server's own address or the <code>backstop</code> command.</p>
      @endif
      @if(form.exposed())<p id="clear-text" class="notice warn" role="status">${ConsoleSession.CLEAR_TEXT}</p>@endif
      @if(form.singleSignOn())
        <a id="single-sign-on" class="button primary" href="login-start" autofocus>Log in with single sign-on</a>
        @if(form.password())<p class="quiet alternative">or with a password</p>@endif
      @elseif(!form.password() && !form.exposed())
        <p>The application server has not logged you in, or your account has no role here.</p>
      @endif
      @if(form.password())
        <input type="hidden" name="token" value="${form.token()}">
        <label class="field">User
          <input id="user" name="user" autocomplete="username" autocapitalize="none" spellcheck="false" required
                 value="${form.user()}" autofocus="${!form.singleSignOn() && form.user().isEmpty()}">
        </label>
        <label class="field">Password
          <input id="password" name="password" type="password" autocomplete="current-password" required
                 autofocus="${!form.user().isEmpty()}">
        </label>
        <button class="${form.singleSignOn() ? null : "primary"}">Log in</button>
      @endif
    </form>
    @if(form.password() && !form.singleSignOn())
      <p class="quiet">Use an account of the application server in the group <code>backstop-operator</code> or
        <code>backstop-viewer</code>.</p>
    @endif
  </main>
`)
