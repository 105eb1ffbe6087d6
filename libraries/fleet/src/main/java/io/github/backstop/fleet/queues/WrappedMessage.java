// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** A JMS message as a port behind a wrapped adapter describes it. */
record WrappedMessage(ListenerPortMXBean.Content read) {
    private static final int CCSID_UTF_8 = 1208;

    MessageContent content(int bodyBytes) {
        byte[] body = body();
        return new MessageContent(read.message().messageId(), read.headers().entrySet().stream()
                .map(entry -> new MessageContent.Header(entry.getKey(), entry.getValue())).toList(),
                read.message().format(), read.text(), CCSID_UTF_8, "UTF-8", read.whole() ? body.length : -1,
                ByteBuffer.wrap(Arrays.copyOf(body, Math.min(body.length, bodyBytes))));
    }

    private byte[] body() {
        return read.text() ? read.body().getBytes(StandardCharsets.UTF_8)
                : HexFormat.ofDelimiter(" ").parseHex(read.body());
    }
}
