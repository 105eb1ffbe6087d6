<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.port.SettingsSection
@import io.github.backstop.port.management.SavedSettings
@param SettingsSection section
<div id="settings" class="card" data-key="settings">
  <div class="heading">
    <h2>Set for this port${section.onServer()}</h2>
    <p class="quiet">${section.configuration().savedSettings().map(SavedSettings::howToChange).orElse("")}</p>
  </div>
  @template.port.settingsTable("Set for this port", section.chosen())
  <details>
    <summary class="padded">${Format.count(section.defaults().size(), "default")}</summary>
    @template.port.settingsTable("Defaults", section.defaults())
  </details>
</div>
