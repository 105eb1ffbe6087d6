// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.common.privacy.ViewerLimit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the texts of an entry. They are masked again, because the entry may be older than a rule. */
final class StoredText {
    /** The last line of a trace. It has no column of its own. */
    private static final Pattern TRACE_ID = Pattern.compile("(?:^|\n)Trace id: ([0-9a-f]{32})\\z");

    private StoredText() {
    }

    static String summary(String port, boolean failure, String text) {
        Privacy privacy = Privacy.ofThisServer();
        if (privacy.hides(port)) {
            return failure ? ViewerLimit.classesAndFrames(text) : privacy.text(ViewerLimit.sentence(text));
        }
        return privacy.text(text);
    }

    static String trace(String port, String stored) {
        return summary(port, true, TRACE_ID.matcher(stored).replaceFirst(""));
    }

    static String traceId(String stored) {
        Matcher line = TRACE_ID.matcher(stored);
        return line.find() ? line.group(1) : "";
    }
}
