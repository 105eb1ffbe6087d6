<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.port.PortPage
@import java.util.List
@param List<PortPage.Setting> settings
<div class="card">
  <table class="settings">
    <thead><tr><th>Setting</th><th>Value</th><th>Source</th><th>Meaning</th></tr></thead>
    <tbody>
    @for(PortPage.Setting setting : settings)
      <tr>
        <th scope="row">${setting.name()}</th>
        <td><code>${setting.value()}</code></td>
        <td class="${setting.isDefault() ? "quiet" : "toned info"}">${setting.source()}</td>
        <td class="quiet fill">${setting.meaning()}</td>
      </tr>
    @endfor
    </tbody>
  </table>
</div>
