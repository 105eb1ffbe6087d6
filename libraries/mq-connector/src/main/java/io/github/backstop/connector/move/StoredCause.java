// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import io.github.backstop.formats.FolderEdit;
import io.github.backstop.formats.Format;
import io.github.backstop.formats.FormatException;
import io.github.backstop.formats.HeaderWalk;
import io.github.backstop.formats.internal.XmlReferences;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Releases before 0.13.0 left an emoji in a message's cause unescaped, and IBM's JMS client refuses such a message. */
final class StoredCause {
    private static final Pattern OWN_PROPERTY = Pattern.compile("<backstop_\\w++>[^<]*+");

    private StoredCause() {
    }

    /** Returns the data with Backstop's own properties escaped, or {@code data} itself if they need no escape. */
    static byte[] escaped(HeaderWalk walk, byte[] data) {
        Optional<HeaderWalk.Header> header = walk.header(Format.RF_HEADER_2);
        if (header.isEmpty()) {
            return data;
        }
        try {
            return FolderEdit.apply(data, header.get(), folders -> folders.stream().map(StoredCause::escaped).toList());
        } catch (FormatException damaged) {
            return data; // no release has added a cause to a header that it could not read
        }
    }

    private static String escaped(String folder) {
        return OWN_PROPERTY.matcher(folder).replaceAll(property ->
                Matcher.quoteReplacement(XmlReferences.encodeSupplementary(property.group())));
    }
}
