// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.port.management.OpenMessageContent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** A JMS message as a port behind a wrapped adapter describes it. */
record WrappedMessage(OpenMessageContent read) {
    private static final int CCSID_UTF_8 = 1208;

    MessageContent content(int bodyBytes) {
        byte[] body = body();
        return new MessageContent(read.getMessage().getMessageId(), read.getHeaders().entrySet().stream()
                .map(entry -> new MessageContent.Header(entry.getKey(), entry.getValue())).toList(),
                read.getMessage().getFormat(), read.isText(), CCSID_UTF_8, "UTF-8", read.isWhole() ? body.length : -1,
                ByteBuffer.wrap(Arrays.copyOf(body, Math.min(body.length, bodyBytes))));
    }

    private byte[] body() {
        return read.isText() ? read.getBody().getBytes(StandardCharsets.UTF_8)
                : HexFormat.ofDelimiter(" ").parseHex(read.getBody());
    }
}
