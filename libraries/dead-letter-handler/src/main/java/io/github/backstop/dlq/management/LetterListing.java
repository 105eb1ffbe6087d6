// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.management;

import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.dlq.Letter;
import io.github.backstop.dlq.Reasons;
import io.github.backstop.formats.DeadLetterHeader;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Objects;

/** Lists dead letters in open types. These must not name IBM's client themselves, because the console lacks it. */
final class LetterListing {
    private static final DateTimeFormatter PUT = DateTimeFormatter.ofPattern("uuuuMMddHHmmssSS");

    private LetterListing() { }

    static OpenDeadLetter describe(Letter letter, String name) {
        MQMessage descriptor = letter.descriptor();
        int length = Math.max(descriptor.getTotalMessageLength(), letter.data().length);
        boolean persistent = descriptor.persistence != CMQC.MQPER_NOT_PERSISTENT;
        if (letter.header().isEmpty()) {
            String put = descriptor.putDateTime == null ? "" : descriptor.putDateTime.toInstant().toString();
            return new OpenDeadLetter(name, "", "", "", "", put,
                    Objects.toString(descriptor.putApplicationName, "").strip(),
                    Objects.toString(descriptor.format, "").strip(), length, persistent, descriptor.backoutCount);
        }
        DeadLetterHeader dead = letter.header().get();
        return new OpenDeadLetter(name, Reasons.describe(dead.reason()),
                Reasons.inWords(dead.reason()), dead.destinationQueue().strip(),
                dead.destinationQueueManager().strip(), putTime(dead), dead.putApplName().strip(),
                dead.format().strip(), length - DeadLetterHeader.LENGTH, persistent, descriptor.backoutCount);
    }

    private static String putTime(DeadLetterHeader dead) {
        try {
            return LocalDateTime.parse(dead.putDate() + dead.putTime(), PUT).toInstant(ZoneOffset.UTC).toString();
        } catch (DateTimeException written) {
            return ""; // an application may write anything there
        }
    }
}
