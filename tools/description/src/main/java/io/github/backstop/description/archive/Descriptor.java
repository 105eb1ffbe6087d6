// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** An XML file as it was found, in a directory or in an archive. */
public final class Descriptor {
    /** The paths of a module's descriptors. Group 1 is the module's directory, if any, and group 2 the file name. */
    public static final Pattern PATH = Pattern.compile("(?:(.*)/)?(?:META|WEB)-INF/((?:ejb-jar|ejb-jar_merged|web"
            + "|(?:glassfish|payara|sun)-(?:ejb-jar|web)|jboss|jboss-ejb3|jboss-web)\\.xml"
            + "|ibm-(?:ejb-jar|web)-(?:bnd|ext)\\.xm[il]|ibm-managed-bean-bnd\\.xml)");

    private final Path shown;
    private final byte[] bytes;

    Descriptor(Path shown, byte[] bytes) {
        this.shown = shown;
        this.bytes = bytes;
    }

    public static Descriptor read(Path base, Path file) throws UnreadableInputException {
        Path shown = Path.of(base.relativize(file).toString()); // it outlives the archive that the file may be in
        try (InputStream in = Files.newInputStream(file)) {
            Limits.checkSize(shown, Files.size(file), Limits.FILE_BYTES);
            return new Descriptor(shown, Limits.read(shown, in));
        } catch (IOException e) {
            throw new UnreadableInputException(shown + ": cannot be read: " + FileFailure.text(e));
        }
    }

    public InputStream open() {
        return new ByteArrayInputStream(bytes);
    }

    public byte[] bytes() {
        return bytes;
    }

    public Source source() {
        return new Source(shown, 1);
    }

    public XmlElement parse() throws UnreadableInputException {
        return XmlFile.parse(shown, bytes);
    }
}
