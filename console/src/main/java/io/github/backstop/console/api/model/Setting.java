// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.fleet.text.ShortText;
import io.github.backstop.port.management.OpenSetting;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A setting in force, and its source. */
public record Setting(
        @Schema(description = "Of the property.") String name,
        @Schema(description = "*** if it is confidential.") String value,
        @Schema(description = "Where it came from.",
                enumeration = {"default", "resource adapter", "activation spec", "admin object", "profile"})
        String source,
        @Schema(description = "One sentence.") String meaning,
        @Schema(description = "The source as the console shows it.") String sourceLabel,
        @Schema(description = "Of the value, such as seconds; or empty.") String unit) {

    public static Setting of(OpenSetting setting, String sourceLabel) {
        return new Setting(setting.getName(), ShortText.cut(setting.getValue()), setting.getSource(),
                setting.getMeaning(), sourceLabel, setting.getUnit());
    }
}
