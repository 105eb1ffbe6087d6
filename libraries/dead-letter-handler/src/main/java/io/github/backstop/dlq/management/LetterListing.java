// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.management;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.dlq.DeadLetterQueue;
import io.github.backstop.dlq.Letter;
import io.github.backstop.dlq.Reasons;
import io.github.backstop.dlq.RedriveOrder;
import io.github.backstop.dlq.rules.Action;
import io.github.backstop.formats.DeadLetterHeader;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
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

    static OpenSelection select(MQQueueManager manager, String queue, RedriveOrder order) throws MQException {
        List<String> names = new ArrayList<>();
        List<String> destinations = new ArrayList<>();
        List<String> managers = new ArrayList<>();
        List<Integer> positions = new ArrayList<>();
        int seen = 0;
        try (DeadLetterQueue letters = DeadLetterQueue.browse(manager, queue)) {
            for (int there = letters.depth(); seen < there && names.size() < order.most(); seen++) {
                Letter letter = letters.next(0).orElse(null);
                if (letter == null) {
                    break;
                } else if (letter.header().isPresent() && order.filter().matches(letter.facts())) {
                    names.add(letters.currentName().toString());
                    destinations.add(Action.REDRIVE.queueFor(letter.facts()));
                    managers.add(Action.REDRIVE.managerFor(letter.facts()));
                    positions.add(seen);
                }
            }
        }
        return new OpenSelection(queue, seen, names, destinations, managers, positions);
    }
}
