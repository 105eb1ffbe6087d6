<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.FailedMessage
@import io.github.backstop.console.failures.Preview
@import io.github.backstop.console.pages.html.Format
@param Preview selected
<table id="first-messages" aria-label="The first of these messages">
  <thead><tr><th>Message</th><th>Correlation id</th><th>Failed</th><th>Cause</th></tr></thead>
  <tbody>
  @for(FailedMessage message : selected.first())
    <tr>@template.failure.cells(message)</tr>
  @endfor
  </tbody>
</table>
@if(selected.count() > selected.first().size())
  <p class="quiet">And ${Format.number(selected.count() - selected.first().size())} more.</p>
@endif
