// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** The administrative object for a topic string. IBM MQ takes grants and model queues only from such an object. */
final class TopicObject {
    private static final String PREFIX = "TOPIC.";
    /** Leaves room for the prefix and for {@code .BOQ.TRASH} in MQ's 48 characters. */
    private static final int LONGEST = 32;

    private final String topicString;

    /** An object cannot have wildcards, so it gets the levels before the first. */
    TopicObject(String topic) {
        topicString = Stream.of(topic.split("/", -1)).takeWhile(level -> !level.matches("[#+]|.*[*?].*"))
                .collect(Collectors.joining("/"));
    }

    /** The root has an object of its own, which serves every application. */
    boolean isKnown() {
        return !topicString.isEmpty() && !topicString.contains("${") && Quoting.line(topicString).equals(topicString);
    }

    String topicString() {
        return topicString;
    }

    /** A name that loses characters gets a checksum, so that two topics never share their objects. */
    String name() {
        String name = topicString.replaceAll("\\W", ".");
        if (topicString.matches("[\\w/]*") && name.length() <= LONGEST) {
            return PREFIX + name;
        }
        CRC32 checksum = new CRC32();
        checksum.update(topicString.getBytes(StandardCharsets.UTF_8));
        String end = '.' + HexFormat.of().withUpperCase().toHexDigits((int) checksum.getValue());
        return PREFIX + name.substring(0, Math.min(name.length(), LONGEST - end.length())) + end;
    }
}
