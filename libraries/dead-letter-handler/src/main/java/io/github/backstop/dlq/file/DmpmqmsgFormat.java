// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.file;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import io.github.backstop.formats.DataRepresentation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.GregorianCalendar;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file format of dmpmqmsg and qload. Column 1 gives the kind of line: A is a descriptor attribute, N starts a
 * message without attributes, X is data in hexadecimal, S a string, and T a line of text with its line feed.
 *
 * @see <a href="https://ibm.com/docs/SSFKSJ_9.0.0/com.ibm.mq.ref.adm.doc/dmpmqmsg_codes.html">attribute codes</a>
 */
final class DmpmqmsgFormat {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final int BYTES_PER_LINE = 25;
    private static final int PIECE = 64 * 1024;
    private static final char ESCAPE = '~';
    private static final Pattern ATTRIBUTE = Pattern.compile("A (\\w{3}) ?(.*)", Pattern.DOTALL);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HHmmssSS", Locale.ROOT);

    private DmpmqmsgFormat() {
    }

    static void write(MQMessage descriptor, byte[] data, Consumer<String> out) {
        StringBuilder text = new StringBuilder("A VER 2\n");
        DescriptorField.ALL.forEach(field -> text.append("A ").append(attribute(field, descriptor)).append('\n'));
        // an empty message needs its data line too
        for (int from = 0; from == 0 || from < data.length; from += BYTES_PER_LINE) {
            HEX.formatHex(text.append("X "), data, from, Math.min(data.length, from + BYTES_PER_LINE)).append('\n');
            if (text.length() > PIECE) {
                out.accept(text.toString());
                text.setLength(0);
            }
        }
        out.accept(text.append('\n').toString());
    }

    private static String attribute(DescriptorField field, MQMessage descriptor) {
        String value = field.get().apply(descriptor);
        value = field.kind() == DescriptorField.Kind.BYTES ? value.toUpperCase(Locale.ROOT)
                : value + " ".repeat(Math.max(0, field.length() - value.length()));
        return switch (field.code()) {
            case "COI" -> "COI " + value + "\nA BOC " + descriptor.backoutCount;
            case "AID", "AOD" -> field.code().replace('D', 'X') + " "
                    + HEX.formatHex(value.getBytes(StandardCharsets.ISO_8859_1));
            case "PTT" -> value.isEmpty() ? "PTD\nA PTT" : putTime(Instant.parse(value));
            // the format has no escapes here, and a line break would start a line of the sender's choice
            default -> field.code() + " " + value.replaceAll("\\p{Cc}", " ");
        };
    }

    private static String putTime(Instant instant) {
        LocalDateTime put = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
        return "PTD " + DateTimeFormatter.BASIC_ISO_DATE.format(put) + "\nA PTT " + TIME.format(put);
    }

    static boolean begins(String line) {
        return is("AN", line);
    }

    private static boolean is(String kinds, String line) {
        return !line.isEmpty() && kinds.indexOf(line.charAt(0)) >= 0 && (line.length() == 1 || line.charAt(1) == ' ');
    }

    static MQMessage read(MessageLines lines) throws IOException {
        if (is("N", lines.peek())) {
            lines.take();
        }
        MQMessage message = readDescriptor(lines);
        if (!is("XST", lines.peek())) {
            throw lines.expected("a data line (X, S or T)", lines.peek());
        }
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        while (is("XST", lines.peek())) {
            try {
                byte[] more = data(lines.take(), message);
                lines.checkLength(data.size() + more.length);
                data.writeBytes(more);
            } catch (IllegalArgumentException e) {
                throw lines.invalid("data", e);
            }
        }
        // there is no end mark, so a damaged line must not pass for the end of a shorter message
        if (!lines.peek().isEmpty() && !begins(lines.peek())) {
            throw lines.expected("a line that starts with A, N, X, S or T", lines.peek());
        }
        message.write(data.toByteArray());
        return message;
    }

    private static MQMessage readDescriptor(MessageLines lines) throws IOException {
        MQMessage message = new MQMessage();
        Set<String> seen = new HashSet<>();
        LocalDate date = null;
        LocalTime time = LocalTime.MIDNIGHT;
        while (is("A", lines.peek())) {
            String line = lines.take();
            Matcher attribute = ATTRIBUTE.matcher(line);
            if (!attribute.matches() || !seen.add(attribute.group(1))) {
                throw lines.expected("a new attribute or a data line", line);
            }
            String code = attribute.group(1);
            String value = attribute.group(2).stripTrailing();
            if (value.isEmpty()) {
                continue;
            }
            try {
                switch (code) {
                    case "VER" -> message.setVersion(Integer.parseInt(value));
                    case "BOC" -> message.backoutCount = Integer.parseInt(value);
                    case "PTD" -> date = LocalDate.parse(value, DateTimeFormatter.BASIC_ISO_DATE);
                    case "PTT" -> time = LocalTime.parse(value, TIME);
                    case "AIX", "AOX" -> DescriptorField.find(DescriptorField::code, code.replace('X', 'D')).set()
                            .accept(message, new String(HEX.parseHex(value), StandardCharsets.ISO_8859_1));
                    default -> DescriptorField.find(DescriptorField::code, code).set().accept(message, value);
                }
            } catch (IllegalArgumentException | DateTimeException e) {
                throw lines.invalid(code, e);
            } catch (MQException e) {
                throw lines.expected("version 1 or 2", line);
            }
        }
        if (date != null) {
            message.putDateTime = GregorianCalendar.from(date.atTime(time).atZone(ZoneOffset.UTC));
        }
        return message;
    }

    private static byte[] data(String line, MQMessage message) {
        String content = line.substring(Math.min(2, line.length()));
        if (is("X", line)) {
            int textColumn = content.indexOf(" <");
            return HEX.parseHex((textColumn < 0 ? content : content.substring(0, textColumn)).strip());
        }
        String text = is("T", line) ? content + '\n' : unquote(content.strip());
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length != text.length() && message.characterSet != DataRepresentation.CCSID_UTF_8) {
            throw new IllegalArgumentException("non-ASCII text is ambiguous unless CCS is 1208; use X lines");
        }
        return bytes;
    }

    private static String unquote(String text) {
        if (!text.startsWith("\"")) {
            return text;
        }
        StringBuilder plain = new StringBuilder();
        int at = 1;
        while (at < text.length() - 1 && text.charAt(at) != '"') {
            char character = text.charAt(at++);
            if (character == ESCAPE) {
                character = text.charAt(at++);
                if (character != ESCAPE && character != '"') {
                    throw new IllegalArgumentException("~ must be followed by ~ or a quotation mark");
                }
            }
            plain.append(character);
        }
        if (!text.substring(at).equals("\"")) {
            throw new IllegalArgumentException("the closing quotation mark must end the line");
        }
        return plain.toString();
    }
}
