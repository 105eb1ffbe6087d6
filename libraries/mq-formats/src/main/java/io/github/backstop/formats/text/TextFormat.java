// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.text;

/**
 * What {@link TextReader} needs to know about one kind of text file.
 *
 * @param description how error messages name the kind, for example "an MQSC script"
 * @param maxBytes the size limit of a file
 * @param maxLineLength the length limit of a line, in characters
 * @param commentMarks the characters that start a comment line; a comment in another encoding is not an error
 * @param sequenceNumbers whether sequence numbers in columns 73 to 80 are removed
 */
public record TextFormat(String description, long maxBytes, int maxLineLength, String commentMarks,
        boolean sequenceNumbers) {

    public static final int MIB = 1024 * 1024;

    boolean isComment(String line) {
        String text = line.stripLeading();
        return !text.isEmpty() && commentMarks.indexOf(text.charAt(0)) >= 0;
    }

    static String size(long bytes) {
        return bytes % MIB == 0 ? bytes / MIB + " MiB" : bytes + " bytes";
    }
}
