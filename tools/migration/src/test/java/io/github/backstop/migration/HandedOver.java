// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.file.DescriptionFile;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.render.NativeFiles;
import io.github.backstop.description.write.Conversion;
import io.github.backstop.migration.plan.ServerPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The description must hold all that a migration has planned. */
final class HandedOver {
    private HandedOver() { }

    /** @param directory where the migration has written the plan */
    static void assertWhole(ServerPlan plan, Path directory) throws IOException {
        DescriptionFile file = DescriptionFile.parse(directory.resolve(DescriptionFile.NAME));
        assertThat(file.description()).isEqualTo(plan.description());
        Map<String, String> described = files(plan.installation());
        Map<String, String> planned = files(plan.planned());
        assertThat(described.keySet()).isEqualTo(planned.keySet());
        // A description always has a timeout, and spells a name with an expression as the servers get it.
        if (plan.setup().runtime().timeout().isPresent()
                && plan.ports().stream().noneMatch(port -> port.name().contains("${"))) {
            planned.forEach((name, text) -> assertThat(words(described.get(name))).as(name).isEqualTo(words(text)));
        }
    }

    private static Map<String, String> files(Installation installation) throws IOException {
        Map<String, String> files = new TreeMap<>(NativeFiles.of(installation));
        for (Conversion conversion : Conversion.all(installation)) {
            conversion.descriptors().forEach((module, descriptors) -> descriptors.forEach((name, text) ->
                    files.put(conversion.application().name() + "/" + module + "/" + name, text)));
        }
        return files;
    }

    /** The order of properties has no meaning. */
    private static List<String> words(String text) {
        return Stream.of(text.split("[\\s:'<>]+|/>", -1)).sorted().toList();
    }
}
