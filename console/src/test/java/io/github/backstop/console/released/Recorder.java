// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.released;

import io.github.backstop.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Records the code on the class path: {@code Recorder steps.txt answers.jsonl}. See the README beside steps.txt. */
public final class Recorder {

    private Recorder() { }

    public static void main(String[] arguments) throws Exception {
        Waits.setDefaults();
        Path directory = Files.createTempDirectory("recording");
        try (Scenario scenario = new Scenario(); CurrentConsole console = new CurrentConsole(directory)) {
            record(console, directory, Files.readAllLines(Path.of(arguments[0])), Path.of(arguments[1]));
        }
    }

    static void record(ServedConsole console, Path directory, List<String> lines, Path recording)
            throws IOException, InterruptedException {
        List<String> recorded = new ArrayList<>();
        try (Operator operator = new Operator(console, directory)) {
            for (String line : lines) {
                if (!line.isEmpty() && !line.startsWith("# ")) {
                    recorded.add(operator.take(line).json().toString());
                }
            }
        }
        Files.write(recording, recorded);
    }
}
