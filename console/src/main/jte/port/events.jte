<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.port.PortEvent
@import java.util.List
@param List<PortEvent> events
<div class="card">
  <table>
    <thead><tr><th>Time</th><th>Log id</th><th>Event since the application started</th></tr></thead>
    <tbody>
    @for(PortEvent event : events)
      <tr>
        <td class="quiet">@template.part.time(event.at())</td>
        <td><code class="${event.code().endsWith("I") ? "quiet" : "toned bad"}">${event.code()}</code></td>
        <td class="fill">@template.part.sentence(event.text())
          @if(!event.detail().isEmpty())<p class="wrap quiet"><bdi>${event.detail()}</bdi></p>@endif</td>
      </tr>
    @endfor
    </tbody>
  </table>
</div>
