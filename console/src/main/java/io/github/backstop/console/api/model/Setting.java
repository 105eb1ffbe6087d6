// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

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

    public Setting labelled(String label) {
        return new Setting(name, value, source, meaning, label, unit);
    }
}
