// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.backstop.description.model.Description;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShippedExamplesTest {
    @Test
    void theExampleIsValidAndItsSecretsAreLeftToFillIn() throws IOException {
        Path example = Path.of("../distribution/src/dist/setup/example");
        Description description = DescriptionFile.read(example.resolve(DescriptionFile.NAME)).description();
        SecretsFile secrets = SecretsFile.read(example.resolve(SecretsFile.NAME));

        assertThat(secrets.names()).isNotEmpty().containsExactlyElementsOf(description.variables());
        assertThat(secrets.values()).isEmpty();
    }

    @Test
    void theManualShowsAValidFileAndARealError(@TempDir Path directory) throws IOException {
        String page = Files.readString(Path.of("../../docs/reference/description.md"));
        String text = page.split("```yaml\n", -1)[1].split("```", -1)[0];
        Path file = Files.writeString(directory.resolve(DescriptionFile.NAME), text);
        assertThat(DescriptionFile.read(file).description().ports()).containsOnlyKeys("BookingLP");

        Files.writeString(file, text.replace("retryFor", "retryFro"));

        String error = catchThrowable(() -> DescriptionFile.read(file)).getMessage();
        assertThat(page).contains(error.substring(directory.toString().length() + 1));
    }
}
