// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.text;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The characters of a text that an editor shows as nothing, or as a plain space. Text that was copied from a web page
 * has them, so a line can look right and still be refused. Not thread-safe.
 */
public final class InvisibleCharacters {
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cf}\\p{Cc}&&[^ \\t]]");

    private final String text;
    private Map<Integer, String> notes;

    public InvisibleCharacters(String text) {
        this.text = text;
    }

    /** Returns what to append to the refusal of a line, counted from 1, or an empty string. */
    public String noteOnLine(int number) {
        if (notes == null) {
            notes = new HashMap<>();
            Iterator<String> lines = text.lines().iterator();
            for (int current = 1; lines.hasNext(); current++) {
                String note = noteOn(lines.next());
                if (!note.isEmpty()) {
                    notes.put(current, note);
                }
            }
        }
        return notes.getOrDefault(number, "");
    }

    /** Returns what to append to the refusal of this line, or an empty string. It quotes nothing else of the line. */
    public static String noteOn(String line) {
        Matcher found = INVISIBLE.matcher(line);
        if (!found.find()) {
            return "";
        }
        int character = line.codePointAt(found.start());
        return String.format(Locale.ROOT, "; column %d has the invisible character U+%04X (%s)",
                line.codePointCount(0, found.start()) + 1, character, Character.getName(character));
    }

    /** As {@link String#strip}, but also removes invisible characters at both ends. Inside a name they can be meant. */
    public static String strip(String word) {
        int start = 0;
        int end = word.length();
        while (start < end && isBlank(word.charAt(start))) {
            start++;
        }
        while (start < end && isBlank(word.charAt(end - 1))) {
            end--;
        }
        return word.substring(start, end);
    }

    private static boolean isBlank(char character) {
        return Character.isWhitespace(character) || INVISIBLE.matcher(String.valueOf(character)).matches();
    }
}
