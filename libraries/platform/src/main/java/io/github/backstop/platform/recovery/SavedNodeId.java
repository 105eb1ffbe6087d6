// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import io.github.backstop.common.DurableFiles;
import io.github.backstop.platform.PayaraNodeId;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import javax.transaction.xa.Xid;

/**
 * The content of a node id file; see docs/design/transactions.md. It uses streams, which work on an interrupted thread.
 *
 * @param id       that of the branch that was prepared last
 * @param previous the id that it replaced in the same run, or else the same
 */
record SavedNodeId(String host, String id, String previous) {
    private static final String FORMAT = "1";

    /** Returns empty if there is no file. */
    static Optional<SavedNodeId> read(Path file) throws IOException {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        Properties keys = new Properties();
        try (InputStream in = new FileInputStream(file.toFile())) {
            keys.load(in);
        } catch (IllegalArgumentException e) {
            throw new IOException("it is damaged", e);
        }
        SavedNodeId saved = new SavedNodeId(keys.getProperty("host", ""), keys.getProperty("id", ""),
                keys.getProperty("previous", ""));
        if (!FORMAT.equals(keys.getProperty("format")) || !saved.checksum().equals(keys.getProperty("checksum"))) {
            throw new IOException("it is damaged, or has another format");
        }
        return Optional.of(saved);
    }

    /** Compares as Payara's recovery does. */
    boolean owns(Xid branch) {
        String node = PayaraNodeId.in(branch);
        return node.startsWith(id) || node.startsWith(previous);
    }

    /** Payara takes every branch that begins with its id, so a truncated id would claim other servers' branches. */
    private String checksum() {
        return Integer.toHexString(String.join("\n", host, id, previous).hashCode());
    }

    /** Returns when the file is on disk. */
    void write(Path file) throws IOException {
        Properties keys = new Properties();
        keys.setProperty("format", FORMAT);
        keys.setProperty("host", host);
        keys.setProperty("id", id);
        keys.setProperty("previous", previous);
        keys.setProperty("checksum", checksum());
        DurableFiles.createDirectories(file.toAbsolutePath().getParent());
        DurableFiles.write(file, Path.of(file + ".draft"), out -> keys.store(out, null));
    }
}
