// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.released;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replays what the latest release was asked and answered. The README beside the recordings describes them. */
@Tag("slow")
class ReleasedApiTest {

    @TempDir
    private Path directory;

    @Test
    void aReleasedProgramGetsTheAnswersThatItGotFromItsOwnConsole() throws Exception {
        List<String> differences = new ArrayList<>();
        try (Scenario scenario = new Scenario(); CurrentConsole console = new CurrentConsole(directory);
                Operator operator = new Operator(console, directory)) {
            for (Step step : recording()) {
                for (Exchange exchange : step.exchanges()) {
                    lost(step, exchange.answer(), operator.send(exchange.request()))
                            .forEach(lost -> differences.add(step.line() + ": " + lost));
                }
            }
        }
        assertThat(differences).containsExactlyInAnyOrderElementsOf(announced("request"));
    }

    @Test
    void aScriptGetsFromTheCurrentCommandWhatItGotFromTheReleasedOne() throws Exception {
        List<String> differences = new ArrayList<>();
        try (Scenario scenario = new Scenario(); CurrentConsole console = new CurrentConsole(directory);
                Operator operator = new Operator(console, directory)) {
            for (Step step : recording()) {
                Step now = operator.take(step.line());
                (now.exit() == step.exit() ? lost(step, step.output(), now.output())
                        : List.of("exit code " + step.exit() + " is now " + now.exit()))
                        .forEach(lost -> differences.add(step.line() + ": " + lost));
            }
        }
        assertThat(differences).containsExactlyInAnyOrderElementsOf(announced("command"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"a":[{"b":1}]}       | {"a":[{"b":2,"c":3}]}         | {"a":[{"b":"1"}]}     | field .a[].b [NUMBER]
            id  size              | id  size  origin              | id  origin  size      | column 2 size
            state: STARTED        | state: STOPPED                | status: STARTED       | line state
            backstop_x{p="a"} 1   | backstop_x{p="a",q="b"} 2     | backstop_x{p="b"} 1   | series backstop_x [p="a"]
            """)
    void anAdditionPassesAndALossIsNamed(String recorded, String extended, String broken, String lost) {
        assertThat(Shape.lost(recorded, extended)).isEmpty();
        assertThat(Shape.lost(recorded, broken)).containsExactly(lost);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ID:11 BOQ              | ID:11 BOQ ID:12 BOQ    | selected [#11], and now [#11, #12]
            {"id":"ID:11-ab"}      | {"id":"ID:12-ab"}      | selected [#11], and now [#12]
            {"total":5,"done":5}   | {"total":4,"done":4}   | selected [] counting [5], and now [] counting [4]
            total: 5               | total: 6               | selected [] counting [5], and now [] counting [6]
            """)
    void aWiderOrNarrowerSelectionIsNamed(String recorded, String changed, String difference) {
        String then = withFullIds(recorded);
        String now = withFullIds(changed);

        assertThat(Selected.changed("failed-messages --text a", then, then + " more")).isEmpty();
        assertThat(Selected.changed("failed-messages --text a", then, now)).containsExactly(difference);
    }

    private static String withFullIds(String text) {
        return Pattern.compile("ID:(\\d\\d)").matcher(text).replaceAll(id -> "ID:" + id.group(1) + "00".repeat(23));
    }

    private static List<String> lost(Step step, String recorded, String now) {
        return Stream.concat(Shape.lost(recorded, now).stream(), Selected.changed(step.line(), recorded, now).stream())
                .toList();
    }

    private static List<String> lost(Step step, Exchange.Answer recorded, Exchange.Answer now) {
        if (now.status() != recorded.status()) {
            return List.of("status " + recorded.status() + " is now " + now.status());
        }
        return Stream.concat(recorded.headers().keySet().stream().filter(name -> !now.headers().containsKey(name))
                .map(name -> "header " + name), lost(step, recorded.body(), now.body()).stream()).toList();
    }

    private static List<Step> recording() throws IOException {
        List<Step> steps = lines("answers.jsonl")
                .map(line -> Step.of(Json.createReader(new StringReader(line)).readObject())).toList();
        assertThat(steps).isNotEmpty();
        return steps;
    }

    private static List<String> announced(String kind) throws IOException {
        String prefix = kind + " ";
        return lines("announced.txt").filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length())).toList();
    }

    private static Stream<String> lines(String resource) throws IOException {
        try (InputStream in = ReleasedApiTest.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines();
        }
    }
}
