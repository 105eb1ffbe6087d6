// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** An XML file as it was found, in a directory or in an archive. */
public final class Descriptor {
    private final Path shown;
    private final byte[] bytes;

    Descriptor(Path shown, byte[] bytes) {
        this.shown = shown;
        this.bytes = bytes;
    }

    static Descriptor read(Path base, Path file) throws UnreadableCellException {
        Path shown = CellDirectory.relative(base, file);
        try (InputStream in = Files.newInputStream(file)) {
            Limits.checkSize(shown, Files.size(file), Limits.FILE_BYTES);
            return new Descriptor(shown, Limits.read(shown, in));
        } catch (IOException e) {
            throw new UnreadableCellException(shown + ": cannot be read: " + FileFailure.text(e));
        }
    }

    public InputStream open() {
        return new ByteArrayInputStream(bytes);
    }

    byte[] bytes() {
        return bytes;
    }

    public Source source() {
        return new Source(shown, 1);
    }

    XmlElement parse() throws UnreadableCellException {
        return XmlFile.parse(shown, bytes);
    }
}
