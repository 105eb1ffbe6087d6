// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import io.github.backstop.formats.text.TextFormat;
import io.github.backstop.formats.text.TextReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Reads the rules, one on each line. */
final class PrivacyFile {
    private static final TextFormat FORMAT =
            new TextFormat("a privacy file", TextFormat.MIB, TextFormat.MIB, "#", false);
    private static final Pattern BEFORE_PATTERN = Pattern.compile("(?U)^[\\s\\p{Cf}]*\\S+[\\s\\p{Cf}]+\\S+\\s+");
    /** Also the two commas of Chinese and Japanese. */
    private static final Pattern COMMA = Pattern.compile("[,\uff0c\u3001]");
    private static final Pattern SEPARATOR = Pattern.compile("[\\s" + COMMA.pattern() + "]+");
    /** A terminal's colour codes, semicolons, curly quotes and control characters. */
    private static final Pattern NOT_IN_A_NAME = Pattern.compile("\\e\\[[\\d;]*m|[;\\p{Pi}\\p{Pf}\\p{Cc}]");

    private final List<Mask> masks = new ArrayList<>();
    private final Set<String> fields = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final List<String> hiddenPorts = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private int lineNumber;
    private boolean limitsViewers;
    private boolean allowsViewers;
    private boolean allowsOriginals;

    private PrivacyFile() {
    }

    /** @throws IllegalArgumentException with the number of the first invalid line */
    static Rules read(Path file) throws IOException {
        PrivacyFile rules = new PrivacyFile();
        for (String line : TextReader.readString(file, FORMAT).lines().map(String::strip).toList()) {
            rules.lineNumber++;
            try {
                rules.add(line);
            } catch (PatternSyntaxException invalid) {
                throw new IllegalArgumentException(rules.atLine(invalid.getDescription()), invalid);
            } catch (IllegalArgumentException invalid) {
                throw new IllegalArgumentException(rules.atLine(invalid.getMessage()), invalid);
            }
        }
        if (rules.limitsViewers && rules.allowsViewers) {
            throw new IllegalArgumentException("it has both limit viewers and allow texts-for-viewers. Remove one");
        }
        if (rules.masks.isEmpty() && rules.hiddenPorts.isEmpty() && !rules.limitsViewers && !rules.allowsViewers) {
            throw new IllegalArgumentException("it has no rule that masks or hides anything");
        }
        return new Rules(rules.masks, rules.fields, rules.hiddenPorts, !rules.allowsViewers,
                rules.allowsOriginals, rules.warnings);
    }

    private String atLine(String text) {
        return "line " + lineNumber + ": " + text;
    }

    private void add(String written) {
        String line = PastedText.asItLooks(written);
        if (line.isEmpty() || line.startsWith("#")) {
            return;
        }
        String[] words = line.split("\\s+", 3);
        String rule = words.length < 2 ? "" : (words[0] + " " + words[1]).toLowerCase(Locale.ROOT);
        switch (words.length < 3 ? rule : rule + " ...") {
            case "mask card-numbers" -> masks.add(new CardNumbers());
            case "mask email-addresses" -> masks.add(Mask.emailAddresses());
            case "mask field ..." -> addFields(words[2]);
            case "mask pattern ..." -> addPattern(PatternRule.of(BEFORE_PATTERN.matcher(written).replaceFirst("")));
            case "hide port ..." -> addPorts(words[2]);
            case "limit viewers" -> limitsViewers = true; // the default, which files of earlier releases ask for
            case "allow texts-for-viewers" -> allowsViewers = true;
            case "allow originals" -> allowsOriginals = true;
            default -> throw new IllegalArgumentException("expected mask card-numbers, mask email-addresses, mask "
                    + "field NAME..., mask pattern REGEX, hide port NAME..., allow originals or allow "
                    + "texts-for-viewers");
        }
    }

    private void addFields(String names) {
        List.of(SEPARATOR.split(names)).forEach(this::addField);
        for (String name : namesWithSpaces(names)) {
            fields.add(name);
            masks.add(new FieldValues(name));
        }
    }

    private void addPorts(String names) {
        List.of(SEPARATOR.split(names)).forEach(this::addPort);
        hiddenPorts.addAll(namesWithSpaces(names));
        // A full-width comma may be part of a name too.
        Stream.of(names.split("[\\s,]+")).filter(name -> COMMA.matcher(name).find()).forEach(hiddenPorts::add);
    }

    /** A space may separate two names or be part of one, so the words between two commas also count as a whole. */
    private static List<String> namesWithSpaces(String names) {
        return COMMA.splitAsStream(names).map(String::strip).filter(name -> name.contains(" ")).toList();
    }

    private void addField(String name) {
        if (!name.matches("[\\p{L}\\p{M}\\d_.:$@-]+")) {
            throw new IllegalArgumentException("'" + name + "' is not the name of a field");
        }
        fields.add(name);
        masks.add(new FieldValues(name));
        String last = name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('@')) + 1);
        if (!last.equals(name) && !last.isEmpty() && !name.startsWith("usr.")) {
            warnings.add(atLine("a path is not followed, so every field called " + last + " is hidden"));
            addField(last);
        }
    }

    private void addPattern(PatternRule rule) {
        masks.addAll(rule.masks());
        rule.doubts().forEach(doubt -> warnings.add(atLine(doubt)));
    }

    private void addPort(String name) {
        // An apostrophe between two letters is no quote.
        if (name.isEmpty() || !name.replaceAll("(?<=\\p{L})'(?=\\p{L})", "").matches("[^*#\"']*\\*?")) {
            throw new IllegalArgumentException("'" + name + "' is not the name of a port. A star may only end a name");
        }
        hiddenPorts.add(name);
        if (NOT_IN_A_NAME.matcher(name).find()) {
            warnings.add(atLine("separate names with commas, and write them without quotes or control characters"));
            NOT_IN_A_NAME.splitAsStream(name).filter(part -> !part.isEmpty()).forEach(hiddenPorts::add);
        }
    }
}
