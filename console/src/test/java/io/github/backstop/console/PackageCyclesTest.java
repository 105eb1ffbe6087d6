// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PackageCyclesTest {

    /** The templates of all features are generated into one package. */
    @Test
    void featuresDoNotDependOnEachOtherInACycle() {
        slices().matching("io.github.backstop.[console|fleet.internal].(*)..").should().beFreeOfCycles()
                .check(new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
                        .withImportOption(location -> !location.contains("/pages/templates/"))
                        .withImportOption(location -> !location.contains("-tests.jar"))
                        .importPackages("io.github.backstop.console", "io.github.backstop.fleet"));
    }
}
