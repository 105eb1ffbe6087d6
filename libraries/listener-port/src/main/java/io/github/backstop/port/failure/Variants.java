// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Splits the causes on one queue. A text that quotes the message would give one variant each, hence the limits. */
public final class Variants {
    private static final int MAX_CAUSES = 500;
    private static final Cause OTHER = new Cause("Other causes", "", 0, "", "");
    private static final int MAX_CODES = 20;
    private static final int MAX_PATTERNS = 8;
    private static final int MAX_WORDS = 10;
    private static final int MAX_LENGTH = 120;
    /** The line that the adapter's ExceptionChain writes below an exception. */
    private static final Pattern CODES =
            Pattern.compile("(?m)^\t\\[(?:SQL state ([\\w.-]+))?(?:, )?(?:error code ([\\w.-]+))?]$");
    /** Brackets, up to four deep, and a number that follows them at once. */
    private static final String BRACKETS = "\\[(?:[^\\[\\]]++|".repeat(3) + "\\[[^\\[\\]]*+]" + ")*+]".repeat(3)
            + "(?:[^\\s=:,;\\d]*+\\d[^\\s=:,;]*+)?";
    /** Quoted values, brackets, everything from the start of a document, and words with a digit or mask. */
    private static final Pattern VALUES = Pattern.compile("\"[^\"]*+\"?|(?<!\\w)'[^']*+'?|\\([^)]*+\\)?|" + BRACKETS
            + "|[{\\[<].*"
            + "|(?<![^\\s=:,;])[^\\s=:,;\\d@*\"'({\\[<]*+[\\d@*][^\\s=:,;]*+");

    private final Set<Cause> groups = new HashSet<>();
    private final Map<Cause, Set<Variant>> codes = new HashMap<>();
    private final Map<Cause, Set<Variant>> patterns = new HashMap<>();

    public void forget() {
        groups.clear();
        codes.clear();
        patterns.clear();
    }

    /** Returns the cause itself or, beyond the limits, one that stands for all that are left. */
    public Cause bounded(Cause cause) {
        Cause group = cause.with(Variant.NONE);
        if (groups.size() < MAX_CAUSES) {
            groups.add(group);
        }
        if (!groups.contains(group)) {
            return OTHER;
        }
        Variant whole = cause.variant();
        Variant coded = new Variant(whole.sqlState(), whole.errorCode(), Variant.OTHER_TEXTS);
        if (!admits(codes, group, coded, MAX_CODES)) {
            return group.with(new Variant("", "", Variant.OTHER_TEXTS));
        }
        return group.with(admits(patterns, group.with(coded), whole, MAX_PATTERNS) ? whole : coded);
    }

    private static boolean admits(Map<Cause, Set<Variant>> known, Cause key, Variant variant, int limit) {
        Set<Variant> variants = known.computeIfAbsent(key, any -> new HashSet<>());
        if (variants.size() < limit) {
            variants.add(variant);
        }
        return variants.contains(variant);
    }

    /** Returns whether the pattern stands for this text alone: it has no value, and is too short to have been cut. */
    public static boolean standsFor(String pattern, String text) {
        return pattern.equals(text) && !pattern.contains("*") && pattern.split(" ").length < MAX_WORDS
                && pattern.length() < MAX_LENGTH;
    }

    /** Takes the codes that are nearest to the root cause. */
    static Variant of(String trace) {
        String state = "";
        String code = "";
        for (MatchResult found : CODES.matcher(trace).results().toList()) {
            state = found.group(1) == null ? "" : found.group(1);
            code = found.group(2) == null ? "" : found.group(2);
        }
        String root = trace.substring(trace.lastIndexOf("\nCaused by: ") + 1).lines().findFirst().orElse("")
                .replaceFirst("^Caused by: ", "");
        int colon = root.indexOf(": ");
        return new Variant(state, code, colon < 0 ? "" : pattern(root.substring(colon + 2)));
    }

    private static String pattern(String message) {
        String words = Pattern.compile("\\s+").splitAsStream(VALUES.matcher(message).replaceAll("*").strip())
                .limit(MAX_WORDS).collect(Collectors.joining(" ")).replaceAll("\\*(?:[\\s:,;]*+\\*)++", "*");
        return words.codePoints().limit(MAX_LENGTH)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString();
    }
}
