// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Forecasts each recipe of the guide from its own settings and MQSC. */
class RecipesTest {
    private static final Pattern PROPERTY = Pattern.compile("(?m)^(\\w+)=(.+)$");
    private static final Pattern ATTRIBUTE = Pattern.compile(" (BOTHRESH|BOQNAME)\\((.+?)\\)");

    static Stream<Named<String>> recipes() throws IOException {
        return Stream.of(Files.readString(Path.of("../../docs/guide/recipes.md")).split("(?m)^## ")).skip(1)
                .map(recipe -> Named.of(recipe.lines().findFirst().orElseThrow(), recipe));
    }

    @ParameterizedTest
    @MethodSource("recipes")
    void aRecipeHasTheResultThatItQuotes(String recipe) {
        String[] settingsAndResult = recipe.split("(?m)^> ");
        Map<String, String> values = new HashMap<>(Map.of("BOTHRESH", "0", "DEADQ", "DLQ"));
        Stream.of(PROPERTY, ATTRIBUTE).flatMap(pattern -> pattern.matcher(settingsAndResult[0]).results())
                .forEach(found -> values.put(found.group(1), found.group(2)));

        PoisonExplanation forecast = PoisonExplanation.of(values);

        assertThat(forecast.getOutcome() + forecast.getSteps())
                .contains(settingsAndResult[1].lines().findFirst().orElseThrow());
    }
}
