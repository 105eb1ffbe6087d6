// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import java.nio.file.Path;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/** Parses YAML without giving its values a type. The library's messages quote the file, so none is passed on whole. */
final class YamlDocument {
    private static final int LARGEST_MIB = 32;

    private YamlDocument() { }

    static Node read(Path file) throws InvalidDescriptionException {
        LoadSettings settings = LoadSettings.builder().setSchema(new FailsafeSchema())
                .setCodePointLimit(LARGEST_MIB << 20).setMaxAliasesForCollections(10_000).build();
        String text = TextFile.read(file, LARGEST_MIB);
        try {
            return new Compose(settings).composeString(text).orElseThrow(() ->
                    new InvalidDescriptionException(new Problem(file, 0, "is empty. Start it with format: 1")));
        } catch (MarkedYamlEngineException e) {
            Optional<Mark> mark = e.getProblem().contains("':'") ? e.getContextMark().or(e::getProblemMark)
                    : e.getProblemMark();
            throw new InvalidDescriptionException(new Problem(file, mark.map(Mark::getLine).orElse(-1) + 1, advice(e)));
        } catch (YamlEngineException | StackOverflowError e) {
            throw new InvalidDescriptionException(new Problem(file, 0,
                    "is not YAML, or has control characters, too many aliases or too many levels"));
        }
    }

    private static String advice(MarkedYamlEngineException e) {
        String found = e.getContext() + " " + e.getProblem();
        if (found.contains("alias")) {
            return "a value that starts with * needs quotes, as in '*TLS12ORHIGHER'";
        } else if (found.contains("TAB")) {
            return "YAML allows no tab here. Use spaces";
        } else if (found.contains("single document")) {
            return "a second document starts here. The file describes one server";
        } else if (found.contains("flow")) {
            return "this is not valid YAML. Within { } or [ ], put quotes around a value with ${NAME} or a comma";
        } else if (found.contains("quoted")) {
            return "a quoted value is not closed, or has a backslash in double quotes. Use single quotes";
        }
        return "this is not valid YAML. Check the indentation, put a plain space after each key's colon, and put "
                + "single quotes around a value that has a colon or starts with punctuation";
    }
}
