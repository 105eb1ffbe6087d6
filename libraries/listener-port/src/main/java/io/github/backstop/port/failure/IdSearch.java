// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** When a search for a text means a message id. The ids of one sender begin alike, so a short text would mean all. */
public final class IdSearch {
    /** How many characters of an id's end the lists show. */
    public static final int ENDING_LENGTH = 16;

    private static final String PREFIX = "id:";
    /** IBM MQ spends so many digits on "AMQ " and the queue manager's name. */
    private static final int SHARED_START = 32;
    /** A shorter part of an id would match by chance, or match the padding. */
    private static final int SHORTEST_OWN = 16;
    private static final Pattern MQ_ID = Pattern.compile("(?i)ID:[0-9a-f]{48}");
    /** As JMS or MQ's tools write it, and with or without the qualifier that tells apart messages with one MsgId. */
    private static final Pattern MQ_SPELLING =
            Pattern.compile("(?i)(?:ID:|0x|X')?([0-9a-f]{48})(?:(-[0-9a-f]{12})|')?");
    private static final Pattern ENDING = Pattern.compile("(?:…|\\.{3})?(\\S{" + ENDING_LENGTH + "})");
    /** "AMQ ", and on z/OS "CSQ ". */
    private static final Pattern GENERATED = Pattern.compile("414d5120|c3e2d840");
    private static final Pattern PADDING = Pattern.compile("(?:00)*");

    private IdSearch() {
    }

    /** Tells a binary id of IBM MQ from a text. */
    public static boolean isId(String value) {
        return MQ_ID.matcher(value).matches();
    }

    /** Returns an id of IBM MQ as JMS writes it, without a qualifier. Any other text only loses blanks around it. */
    public static String whole(String text) {
        Matcher spelling = MQ_SPELLING.matcher(text.strip());
        return spelling.matches() ? "ID:" + spelling.group(1).toLowerCase(Locale.ROOT) : text.strip();
    }

    /** Returns whether it is the longer id that names one of the messages with a MsgId, until that is moved. */
    public static boolean hasQualifier(String text) {
        Matcher spelling = MQ_SPELLING.matcher(text.strip());
        return spelling.matches() && spelling.group(2) != null;
    }

    /** Returns the text in lower case and without its ellipsis, if it could be an id's end as the lists show it. */
    public static Optional<String> ending(String text) {
        Matcher ending = ENDING.matcher(text.strip());
        return ending.matches() ? Optional.of(ending.group(1).toLowerCase(Locale.ROOT)) : Optional.empty();
    }

    /** Several ids can end alike, so such a match may find a message, but must never choose one for an action. */
    public static boolean matchesEnding(String id, String text) {
        return ending(text).filter(end -> plain(whole(id)).endsWith(end)).isPresent();
    }

    /** Only the start or the end of an id counts, or an order number would match its digits by chance. */
    public static boolean matches(String id, String text) {
        return matchesStart(id, text) || matchesEnding(id, text);
    }

    private static boolean matchesStart(String id, String text) {
        String whole = plain(id);
        String wanted = plain(hasQualifier(text) ? text.strip() : whole(text));
        return wanted.length() > SHARED_START ? whole.startsWith(wanted) : !whole.isEmpty() && whole.equals(wanted);
    }

    /** For a CorrelId or a property. Only a reply's begins as all others do; a sender's own may be any digits. */
    public static boolean matchesReference(String id, String text) {
        if (isGenerated(id)) {
            return matchesStart(id, text);
        }
        String whole = plain(id);
        String wanted = plain(text);
        return wanted.length() >= SHORTEST_OWN ? whole.contains(wanted)
                : !PADDING.matcher(wanted).matches() && whole.startsWith(wanted)
                        && PADDING.matcher(whole.substring(wanted.length())).matches();
    }

    /** Returns whether a queue manager has made this id, and not its sender. */
    public static boolean isGenerated(String id) {
        return GENERATED.matcher(plain(id)).lookingAt();
    }

    /** Returns the id in lower case, without "ID:". */
    public static String plain(String id) {
        String lower = id.toLowerCase(Locale.ROOT);
        return lower.startsWith(PREFIX) ? lower.substring(PREFIX.length()) : lower;
    }
}
