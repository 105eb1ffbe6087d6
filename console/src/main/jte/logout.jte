<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.LoginServlet
@param LoginServlet.StillLoggedIn page
@template.layout.page(visit = page.visit(), title = "Log out", content = @`
  <div class="heading"><h1>You are still logged in</h1></div>
  <p class="notice warn">A page from an earlier login cannot end this one.</p>
  <form method="post" action="logout" class="buttons">
    <input type="hidden" name="token" value="${page.visit().token()}">
    <button class="primary">Log out <bdi>${page.visit().caller().user()}</bdi></button>
    <a class="button" href="./">Go to the ports</a>
  </form>
`)
