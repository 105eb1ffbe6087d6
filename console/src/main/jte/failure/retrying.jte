<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.retrying.RetryingMessages
@param RetryingMessages.Found found
!{int count = found.matches().size();}
@for(String gap : found.gaps())<p class="notice warn">Retrying messages may be missing. <bdi>${gap}</bdi></p>@endfor
@if(count > 0)
  <section id="retrying" class="card" data-key="retrying">
    <div class="heading">
      <h2>${Format.count(count, "retrying message")} ${count == 1 ? "matches" : "match"}</h2>
      @if(count == RetryingMessages.Found.MAX_MATCHES)<span class="quiet">There may be more.</span>@endif
    </div>
    <div class="scrolling" tabindex="0" role="group" aria-label="Retrying messages">
      <table>
        <thead><tr><th>Message</th><th>Port</th><th>First failure</th><th>Cause</th></tr></thead>
        <tbody>
        @for(RetryingMessages.Match match : found.matches())
          !{String port = match.port().name();}
          !{String cause = match.message().cause();}
          <tr>
            <th scope="row" class="tight">@template.port.retryingLink(match.port(), match.message().messageId())</th>
            <td class="tight" data-label="Port"><a href="${Link.port(port).href()}#retrying">${port}</a></td>
            <td class="tight" data-label="First failure">@template.part.time(match.message().since())</td>
            <td class="fill"><bdi class="wrap">${Format.cause(cause)}</bdi></td>
          </tr>
        @endfor
        </tbody>
      </table>
    </div>
  </section>
@endif
