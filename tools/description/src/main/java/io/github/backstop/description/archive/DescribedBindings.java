// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.ModuleSettings;
import java.util.List;

/**
 * What a description binds in one module. It overrides all that the archive says.
 *
 * @param references each with {@link Reference#described()}. Its kind counts only if the module does not have it.
 */
public record DescribedBindings(List<Reference> references, List<ModuleSettings.EnvironmentEntry> entries) {
    static final DescribedBindings NONE = new DescribedBindings(List.of(), List.of());
}
