// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.backstop.description.model.Description;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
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
    void theGuideShowsEachCommandOfTheExamplesScript() throws IOException {
        String script = Files.readString(Path.of("../distribution/src/dist/setup/production/queues.mqsc"));

        assertThat(commands(String.join("", blocks("guide/production.md", "mqsc"))))
                .containsExactlyElementsOf(commands(script));
    }

    private static List<String> commands(String mqsc) {
        return mqsc.replaceAll("\\+\n *", "").lines().filter(line -> !line.isBlank() && !line.startsWith("*")).toList();
    }

    private static List<String> blocks(String page, String language) throws IOException {
        return Stream.of(Files.readString(Path.of("../../docs", page)).split("```" + language + "\n", -1)).skip(1)
                .map(rest -> rest.split("```", -1)[0]).toList();
    }

    @Test
    void theManualsConnectionsAreValid(@TempDir Path directory) throws IOException {
        assertThat(blocks("reference/connections.md", "yaml")).filteredOn(block -> block.startsWith("queueManagers:"))
                .isNotEmpty().allSatisfy(block -> {
                    Path file = Files.writeString(directory.resolve(DescriptionFile.NAME),
                            "format: 1\n" + block + "factories:\n  jms/backstop:\n    queueManager: QM1\n");
                    assertThat(DescriptionFile.read(file).description().variables()).isNotEmpty();
                });
    }

    @Test
    void theManualShowsAValidFileAndARealError(@TempDir Path directory) throws IOException {
        String page = Files.readString(Path.of("../../docs/reference/description.md"));
        String text = blocks("reference/description.md", "yaml").get(0);
        Path file = Files.writeString(directory.resolve(DescriptionFile.NAME), text);
        assertThat(DescriptionFile.read(file).description().ports()).containsOnlyKeys("BookingLP");

        Files.writeString(file, text.replace("retryFor", "retryFro"));

        String error = catchThrowable(() -> DescriptionFile.read(file)).getMessage();
        assertThat(page).contains(error.substring(directory.toString().length() + 1));
    }
}
