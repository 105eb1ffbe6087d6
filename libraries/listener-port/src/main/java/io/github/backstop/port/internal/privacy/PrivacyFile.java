// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.privacy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Reads the rules, one on each line. */
final class PrivacyFile {
    private static final int MAX_BYTES = 1024 * 1024;
    private final List<Mask> masks = new ArrayList<>();
    private final Set<String> fields = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private boolean hidesExceptionTexts;
    private boolean allowsOriginals;

    private PrivacyFile() {
    }

    /** @throws IllegalArgumentException with the number of the first invalid line */
    static Privacy read(Path file) throws IOException {
        PrivacyFile rules = new PrivacyFile();
        List<String> lines = decode(bytesOf(file)).lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                rules.add(lines.get(i));
            } catch (PatternSyntaxException invalid) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + invalid.getDescription(), invalid);
            } catch (IllegalArgumentException invalid) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + invalid.getMessage(), invalid);
            }
        }
        if (rules.masks.isEmpty() && !rules.hidesExceptionTexts) {
            throw new IllegalArgumentException("it has no rule that masks or hides anything");
        }
        return new Privacy(rules.masks, rules.fields, rules.hidesExceptionTexts, rules.allowsOriginals, "");
    }

    private static byte[] bytesOf(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IllegalArgumentException("it is larger than the limit of 1 MiB");
            }
            return bytes;
        }
    }

    private static String decode(byte[] bytes) {
        boolean utf16 = bytes.length > 1 && (bytes[0] & bytes[1] & 0xfe) == 0xfe;
        try {
            return (utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).newDecoder()
                    .decode(ByteBuffer.wrap(bytes)).toString().replace("\ufeff", "");
        } catch (CharacterCodingException other) {
            throw new IllegalArgumentException("save it as UTF-8", other);
        }
    }

    private void add(String line) {
        if (line.isEmpty() || line.startsWith("#")) {
            return;
        }
        String[] words = line.split("\\s+", 3);
        String rule = words.length < 2 ? "" : (words[0] + " " + words[1]).toLowerCase(Locale.ROOT);
        switch (words.length < 3 ? rule : rule + " ...") {
            case "mask card-numbers" -> masks.add(new CardNumbers());
            case "mask email-addresses" -> masks.add(Mask.emailAddresses());
            case "mask field ..." -> List.of(words[2].split("[\\s,]+")).forEach(this::addField);
            case "mask pattern ..." -> masks.add(Mask.pattern(Pattern.compile(words[2])));
            case "limit viewers" -> hidesExceptionTexts = true;
            case "allow originals" -> allowsOriginals = true;
            default -> throw new IllegalArgumentException("expected mask card-numbers, mask email-addresses, mask "
                    + "field NAME..., mask pattern REGEX, limit viewers or allow originals");
        }
    }

    private void addField(String name) {
        if (!name.matches("[\\p{L}\\d_.:$@-]+")) {
            throw new IllegalArgumentException("'" + name + "' is not the name of a field");
        }
        fields.add(name);
        masks.add(Mask.field(name));
    }
}
