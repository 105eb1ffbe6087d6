// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import io.github.backstop.common.property.Spelling;
import io.github.backstop.formats.text.InvisibleCharacters;
import io.github.backstop.formats.text.TextFormat;
import io.github.backstop.formats.text.TextReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Connection properties in a file, which keeps passwords off the command line. Each line is {@code name=value}, blank,
 * or a comment that starts with {@code #}. Double quotes around a value are removed. Backslashes are literal.
 */
public final class ConnectionFile {
    private static final TextFormat FORMAT = new TextFormat("connection file", TextFormat.MIB, 16_384, "#", false);

    private ConnectionFile() { }

    /**
     * Reads the file. Error messages give the line number but never a value.
     *
     * @throws IOException if the file is unreadable, malformed or empty, or a name is unknown or repeated
     */
    public static Map<String, String> read(Path file) throws IOException {
        Map<String, String> properties = new LinkedHashMap<>();
        try (TextReader reader = TextReader.open(file, FORMAT)) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (!line.isBlank() && !line.strip().startsWith("#")) {
                    add(properties, line, reader);
                }
            }
        }
        if (properties.isEmpty()) {
            throw new IOException(file + ": the connection file sets no property");
        }
        return properties;
    }

    private static void add(Map<String, String> properties, String line, TextReader reader) throws IOException {
        String[] pair = line.strip().split("\\s*=\\s*", 2);
        if (pair.length < 2 || !pair[0].matches("\\w+") || pair[1].chars().anyMatch(Character::isISOControl)) {
            throw reader.error("expected name=value" + InvisibleCharacters.noteOn(line));
        }
        if (!pair[1].equals(InvisibleCharacters.strip(pair[1]))) {
            throw reader.error("remove what is invisible around the value, or put the value in double quotes"
                    + InvisibleCharacters.noteOn(line));
        }
        String name = ConnectionProperties.ALIASES.getOrDefault(pair[0], pair[0]);
        if (ConnectionProperties.TABLE.find(name).isEmpty()) {
            throw reader.error("unknown property " + name + Spelling.hint(name, ConnectionProperties.TABLE.names()));
        }
        if (properties.put(name, pair[1].replaceFirst("^\"(.*)\"$", "$1")) != null) {
            throw reader.error(name + " is set twice");
        }
    }
}
