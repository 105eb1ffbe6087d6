// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats;

import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * MQRFH2, announced by format MQHRF2: 36 bytes, then folders of properties. JMS keeps its header fields in the
 * folders {@code mcd} and {@code jms} and the application's properties in {@code usr}.
 * The folders are kept as they were written, padding included, so that reading and writing well-formed text changes
 * no byte.
 *
 * @param encoding       Encoding of what follows the header
 * @param codedCharSetId CodedCharSetId of what follows the header
 * @param format         Format of what follows the header
 * @param flags          0
 * @param nameValueCcsid code page of the folders: 1208, 1200, 13488 or 17584
 * @param folders        such as {@code <mcd><Msd>jms_text</Msd></mcd>}
 */
public record RulesAndFormattingHeader2(int encoding, int codedCharSetId, String format, int flags,
        int nameValueCcsid, List<String> folders) {

    public static final String EYECATCHER = "RFH ";
    public static final int VERSION = 2;
    /** Length of the fixed part. */
    public static final int FIXED_LENGTH = 36;

    public RulesAndFormattingHeader2 {
        folders = List.copyOf(folders);
    }

    /**
     * Reads the header with its folders and leaves the cursor behind it, where StrucLength says. A folder in UTF-16
     * should have the header's byte order. Not every writer keeps to that, so its first character decides.
     */
    public static RulesAndFormattingHeader2 read(StructureInput in) {
        return read(in, true);
    }

    /** The same as IBM's JMS client reads it. It takes UTF-16 as big-endian, and so misses the other folders. */
    public static RulesAndFormattingHeader2 readAsJmsClient(StructureInput in) {
        return read(in, false);
    }

    private static RulesAndFormattingHeader2 read(StructureInput in, boolean eitherOrder) {
        int start = in.position();
        in.expect(EYECATCHER);
        int version = in.int32();
        if (version != VERSION) {
            throw new FormatException("MQRFH2 version " + version);
        }
        int length = in.int32();
        if (length < FIXED_LENGTH) {
            throw new FormatException("MQRFH2 of length " + length);
        }
        int encoding = in.int32();
        int codedCharSetId = in.int32();
        String format = in.text(8);
        int flags = in.int32();
        int nameValueCcsid = in.int32();
        StructureInput rest = in.region(length - (in.position() - start));
        Charset bigEndian = folderCharset(ByteOrder.BIG_ENDIAN, nameValueCcsid);
        List<String> folders = new ArrayList<>();
        while (rest.remaining() > 0) {
            byte[] folder = rest.bytes(rest.int32());
            folders.add(new String(folder, eitherOrder && startsLittleEndian(folder)
                    ? folderCharset(ByteOrder.LITTLE_ENDIAN, nameValueCcsid) : bigEndian));
        }
        return new RulesAndFormattingHeader2(encoding, codedCharSetId, format, flags, nameValueCcsid, folders);
    }

    /** Writes the header; folders are padded with blanks to a multiple of four bytes. */
    public void write(StructureOutput out) {
        int start = out.position();
        out.text(EYECATCHER, 4).int32(VERSION).int32(0);
        out.int32(encoding);
        out.int32(codedCharSetId);
        out.text(format, 8);
        out.int32(flags);
        out.int32(nameValueCcsid);
        Charset charset = folderCharset(out.order(), nameValueCcsid);
        for (String folder : folders) {
            byte[] bytes = folder.getBytes(charset);
            while (bytes.length % 4 != 0) {
                folder = folder + ' ';
                bytes = folder.getBytes(charset);
            }
            out.int32(bytes.length).bytes(bytes);
        }
        out.patchInt32(start + 8, out.position() - start);
    }

    /** A folder starts with an ASCII character. */
    private static boolean startsLittleEndian(byte[] folder) {
        return folder.length >= Character.BYTES && folder[0] != 0 && folder[1] == 0;
    }

    private static Charset folderCharset(ByteOrder order, int ccsid) {
        return new DataRepresentation(order.equals(ByteOrder.BIG_ENDIAN) ? DataRepresentation.BIG_ENDIAN
                : DataRepresentation.LITTLE_ENDIAN, ccsid).charset();
    }

    /** The folder of this name, parsed; the first one when there are several. */
    public Optional<NameValueFolder> folder(String name) {
        return folders.stream()
                .filter(text -> NameValueFolder.isNamed(text, name))
                .map(NameValueFolder::parse)
                .findFirst();
    }
}
