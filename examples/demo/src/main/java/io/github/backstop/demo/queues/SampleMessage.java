// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo.queues;

import java.nio.ByteBuffer;
import java.util.Map;

/** A message with a correlation id and string properties. */
public sealed interface SampleMessage {

    String correlationId();

    Map<String, String> properties();

    record Text(String correlationId, Map<String, String> properties, String body) implements SampleMessage { }

    record Bytes(String correlationId, Map<String, String> properties, ByteBuffer body) implements SampleMessage { }
}
