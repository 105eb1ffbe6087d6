// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.file;

import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * For each message: a line {@code MQMESSAGE 1}, a line {@code Name=value} for each descriptor field with text
 * percent-encoded, {@code Data=} in Base64, and a line {@code END}.
 */
final class BackstopFormat {
    static final String BEGIN = "MQMESSAGE 1";
    private static final String END = "END";
    private static final String DATA = "Data";
    /** A multiple of 3, so that only the last piece is padded. */
    private static final int PIECE = 48 * 1024;

    private BackstopFormat() {
    }

    static void write(MQMessage descriptor, byte[] data, Consumer<String> out) {
        StringBuilder head = new StringBuilder(BEGIN).append('\n');
        for (DescriptorField field : DescriptorField.ALL) {
            String value = field.get().apply(descriptor);
            head.append(field.name()).append('=').append(field.kind() == DescriptorField.Kind.TEXT
                    ? URLEncoder.encode(value, StandardCharsets.UTF_8) : value).append('\n');
        }
        out.accept(head + DATA + '=');
        for (int from = 0; from < data.length; from += PIECE) {
            byte[] piece = Arrays.copyOfRange(data, from, Math.min(data.length, from + PIECE));
            out.accept(Base64.getEncoder().encodeToString(piece));
        }
        out.accept('\n' + END + '\n');
    }

    static MQMessage read(MessageLines lines) throws IOException {
        lines.take();
        MQMessage message = new MQMessage();
        Set<String> seen = new HashSet<>();
        while (!lines.peek().strip().equals(END)) {
            String name = readField(lines, message);
            if (!seen.add(name)) {
                throw lines.error(name + " is given twice");
            }
        }
        lines.take();
        if (message.messageFlags == CMQC.MQMF_NONE) {
            seen.addAll(List.of("MsgSeqNumber", "Offset", "OriginalLength")); // only groups and segments need them
        }
        List<String> missing = Stream.concat(DescriptorField.ALL.stream().map(DescriptorField::name), Stream.of(DATA))
                .filter(name -> !seen.contains(name)).toList();
        if (!missing.isEmpty()) {
            throw lines.error("the message has no field " + String.join(", ", missing));
        }
        return message;
    }

    private static String readField(MessageLines lines, MQMessage message) throws IOException {
        String line = lines.take();
        int equals = line.indexOf('=');
        if (equals < 0) {
            throw lines.expected("Name=value or " + END, line);
        }
        String name = line.substring(0, equals);
        String value = line.substring(equals + 1);
        try {
            if (name.equals(DATA)) {
                byte[] data = Base64.getDecoder().decode(value.strip());
                lines.checkLength(data.length);
                message.write(data);
            } else {
                DescriptorField field = DescriptorField.find(DescriptorField::name, name);
                field.set().accept(message, field.kind() == DescriptorField.Kind.TEXT
                        ? URLDecoder.decode(value, StandardCharsets.UTF_8) : value);
            }
        } catch (IllegalArgumentException | DateTimeException e) {
            throw lines.invalid(name, e);
        }
        return name;
    }
}
