<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.FailedMessage
@import io.github.backstop.console.pages.failure.MessageServlet
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@param MessageServlet.Editor editor
!{FailedMessage message = editor.message();}
!{String port = editor.visit().caller().seesAll() ? "" : message.port();}
@template.layout.page(visit = editor.visit(), title = "Edit and resend", section = "failures", content = @`
  <p class="crumbs"><a href="failures">Failed messages</a></p>
  <div class="heading"><h1>Edit and resend</h1><code class="quiet wrap">${message.messageId()}</code></div>
  <form class="card padded stack" data-verb="edit">
    <input type="hidden" name="id" value="${message.id()}">
    <p>The edited message replaces the original in one transaction. The trash queue keeps the original, which you
      can download from its page under <a href="jobs">Jobs</a>. An edit cannot be undone.</p>
    @if(editor.text().isPresent())
      <%-- a browser drops the first line break of a text area --%>
      <label class="field">Body
        <textarea rows="18" spellcheck="false" data-crlf="${editor.text().get().crlf() ? "crlf" : null}"
        >${"\n" + editor.text().get().text()}</textarea>
      </label>
    @else
      <p class="notice info">This body cannot be edited here: it is binary, too large, or mixes line endings.</p>
    @endif
    <label class="field">Replace the body with a file<input type="file" required="${editor.text().isEmpty()}"></label>
    @if(editor.textFile())
      <label><input type="checkbox" id="binary"> Send the file's bytes as they are. Otherwise it must be UTF-8 text.</label>
    @endif
    @if(message.resendTarget().isEmpty())
      <label class="field">Target queue (the origin is unknown)<input name="target" required></label>
    @endif
    <output hidden></output>
    <p class="buttons">
      <button type="button" class="primary" data-action="edit-and-resend">Resend to
        ${Format.or(message.resendTarget(), "the target")}</button>
      <a class="button" href="${Link.to("message").with("id", message.id()).href()}">Cancel</a>
    </p>
    <p id="edited" class="buttons" hidden>
      <a class="button" href="${Link.to("history").with("port", port).with("messageId", message.messageId()).href()}"
      >See its history and its job</a>
      <a class="button" href="${Link.to("failures").with("port", port).href()}">Back to failed messages</a>
    </p>
  </form>
`)
