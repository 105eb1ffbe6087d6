// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;

/**
 * A {@code mask pattern} rule. Where its author probably meant another expression than the one written, it hides what
 * either matches.
 *
 * @param doubts why it hides more than the expression says; usually empty
 */
record PatternRule(List<Mask> masks, List<String> doubts) {
    /** @param meant rewrites an expression that has the slip, and leaves any other as it is */
    private record Slip(String doubt, UnaryOperator<String> meant) {
    }

    private static final Pattern HIDE_GROUP = Pattern.compile("\\(\\?<(hide[A-Za-z0-9]*)>");
    private static final List<Slip> SLIPS = List.of(
            new Slip("it has a no-break space, an invisible character or a separate accent. Type it again",
                    PastedText::asItLooks),
            new Slip("a comment needs a line of its own", text -> text.replaceFirst("\\s+(?:#|//).*", "")),
            new Slip("write the expression without quotes", text -> text.replaceFirst("^([\"'`])(.+)\\1$", "$2")),
            new Slip("write the expression without slashes", text -> text.replaceFirst("^/(.+)/[gmsu]*$", "$1")
                    .replaceFirst("^/(.+)/[gimsu]+$", "(?i)$1")),
            new Slip("write each backslash once", text -> text.replaceAll("\\\\(\\\\[dDwWsSbp.])", "$1")),
            new Slip("^ and $ match only at the ends of a whole text, and an exception quotes a value within one. "
                    + "Count columns from text that marks the record, as in CUST\\d{6}(?<hide>.{1,20})",
                    text -> text.replaceFirst("^(\\(\\?[a-z]+\\))?\\^(?=.)", "$1")
                            .replaceFirst("(?<=[^\\\\])\\$$", "")));

    /** @throws PatternSyntaxException if the expression is invalid as written */
    static PatternRule of(String written) {
        List<Mask> masks = new ArrayList<>();
        Set<String> doubts = new LinkedHashSet<>();
        masks.add(mask(Pattern.compile(written), doubts));
        String reading = written;
        for (Slip slip : SLIPS) {
            String meant = slip.meant().apply(reading);
            if (!meant.equals(reading) && isValid(meant)) {
                doubts.add(slip.doubt());
                masks.add(mask(Pattern.compile(meant), doubts));
                reading = meant;
            }
        }
        return new PatternRule(masks, List.copyOf(doubts));
    }

    private static boolean isValid(String expression) {
        try {
            return !Pattern.compile(expression).pattern().isEmpty();
        } catch (PatternSyntaxException notWhatWasMeant) {
            return false;
        }
    }

    private static Mask mask(Pattern pattern, Set<String> doubts) {
        List<String> groups = HIDE_GROUP.matcher(pattern.pattern()).results().map(group -> group.group(1)).toList();
        if (groups.isEmpty()) {
            return unmarked(pattern, doubts);
        } else if (repeatsHideGroup(pattern.pattern())) {
            doubts.add("a repeated group keeps only its last match. Put the repetition inside (?<hide>...)");
            return Mask.pattern(pattern);
        }
        return (text, hidden) -> {
            Matcher match = pattern.matcher(text);
            while (match.find()) {
                List<String> matched = groups.stream().filter(group -> match.start(group) >= 0).toList();
                matched.forEach(group -> hidden.set(match.start(group), match.end(group)));
                if (matched.isEmpty()) { // an alternative without such a group
                    hidden.set(match.start(), match.end());
                }
            }
        };
    }

    private static Mask unmarked(Pattern pattern, Set<String> doubts) {
        int groups = pattern.matcher("").groupCount();
        if (groups > 0 && PlainGroups.markWhatToHide(pattern.pattern())) {
            return (text, hidden) -> pattern.matcher(text).results().forEach(match -> IntStream.rangeClosed(1, groups)
                    .forEach(group -> hidden.set(match.start(group), match.end(group))));
        } else if (groups > 0) {
            doubts.add("the whole match is hidden. Write (?:...) for a group, or (?<hide>...) to hide only a part");
        }
        return Mask.pattern(pattern);
    }

    private static boolean repeatsHideGroup(String expression) {
        String bare = expression.replaceAll("\\\\.", "x").replaceAll("\\[[^\\]]*]", "x");
        Deque<Integer> open = new ArrayDeque<>();
        for (int at = 0; at + 1 < bare.length(); at++) {
            if (bare.charAt(at) == '(') {
                open.push(at);
            } else if (bare.charAt(at) == ')' && !open.isEmpty()
                    && HIDE_GROUP.matcher(bare).region(open.pop(), at).find()
                    && "*+{".indexOf(bare.charAt(at + 1)) >= 0) {
                return true;
            }
        }
        return false;
    }
}
