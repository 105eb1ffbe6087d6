<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.fleet.journal.JournalEntry
@import io.github.backstop.fleet.ports.PortStory
@import io.github.backstop.port.failure.Cause
@import java.util.List
@import java.util.Optional
@param Cause cause
@param Optional<List<JournalEntry>> attempts
<section class="card" id="cause">
  <div class="heading">
    <h2 class="${cause.isKnown() ? "toned bad" : ""}">${cause.title()}</h2>
    <a class="buttons" href="${Link.to("messages").with("group", cause.groupId()).href()}">Others with this cause</a>
  </div>
  <div class="padded stack">
    @if(!cause.advice().isEmpty())<p>${PortStory.capital(cause.advice())}</p>@endif
    @template.failure.attempts(attempts)
  </div>
</section>
