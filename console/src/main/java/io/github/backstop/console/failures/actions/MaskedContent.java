// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.fleet.queues.MessageContent;
import io.github.backstop.fleet.queues.QueueSession;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Reads a message for display. The adapter masks its properties, but hands its body over unchanged. */
final class MaskedContent {
    private MaskedContent() {
    }

    static Optional<MessageContent> read(QueueSession session, String queue, String name, int bodyBytes,
            Privacy privacy) {
        if (!privacy.masksAnything() || bodyBytes == 0) {
            return session.read(queue, name, bodyBytes);
        }
        return session.read(queue, name, bodyBytes + Privacy.LOOKAHEAD).map(read -> {
            byte[] body = privacy.body(read.bytes(),
                    read.charset().isEmpty() ? StandardCharsets.UTF_8 : Charset.forName(read.charset()));
            return new MessageContent(read.id(), read.headers(), read.format(), read.text(), read.ccsid(),
                    read.charset(), read.bodyLength(),
                    ByteBuffer.wrap(Arrays.copyOf(body, Math.min(body.length, bodyBytes))));
        });
    }
}
