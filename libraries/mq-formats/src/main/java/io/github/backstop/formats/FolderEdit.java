// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats;

import java.util.List;
import java.util.function.UnaryOperator;

/** Changes the folders of one MQRFH2 in a message's data. */
public final class FolderEdit {
    private FolderEdit() {
    }

    /**
     * Returns {@code data} itself if the edit changes nothing. Otherwise the folders are in UTF-8, because IBM's JMS
     * client cannot read the UTF-16 of a little-endian header.
     *
     * @throws io.github.backstop.formats.FormatException if the header cannot be read
     */
    public static byte[] apply(byte[] data, HeaderWalk.Header place, UnaryOperator<List<String>> edit) {
        RulesAndFormattingHeader2 header = RulesAndFormattingHeader2.read(place.in(data));
        List<String> folders = edit.apply(header.folders());
        if (folders.equals(header.folders())) {
            return data;
        }
        StructureOutput out = StructureOutput.create(place.representation().byteOrder(),
                place.representation().headerCharset());
        out.bytes(data, 0, place.offset());
        new RulesAndFormattingHeader2(header.encoding(), header.codedCharSetId(), header.format(), header.flags(),
                DataRepresentation.CCSID_UTF_8, folders).write(out);
        int end = place.offset() + place.length();
        return out.bytes(data, end, data.length - end).toByteArray();
    }
}
