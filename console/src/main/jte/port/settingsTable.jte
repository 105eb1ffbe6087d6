<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.port.SettingsSection
@import java.util.List
@param String label
@param List<SettingsSection.Setting> settings
<table class="settings" aria-label="${label}">
  <thead><tr><th>Setting</th><th>Active value</th><th>Source</th><th>Meaning</th></tr></thead>
  <tbody>
  @for(SettingsSection.Setting setting : settings)
    <tr>
      <th scope="row">${setting.name()}</th>
      <td><code>${setting.value()}</code></td>
      <td class="${setting.isDefault() ? "quiet" : "toned info"}">${setting.source()}</td>
      <td class="quiet fill">${setting.meaning()}</td>
    </tr>
  @endfor
  </tbody>
</table>
