// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.common.DurableFiles;
import io.github.backstop.common.Sha256;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;

/** The file that holds one decision. The format is described in docs/design/transactions.md. */
final class DecisionFile {
    static final String SUFFIX = ".decision";
    private static final String FORMAT = "1";
    private static final int LARGEST = 1 << 16;

    private DecisionFile() { }

    /** A digest, because an Xid can be longer than a file name. */
    static String name(BranchId branch) {
        return Sha256.hex(branch.toString()) + SUFFIX;
    }

    static Decision read(Path file) throws IOException {
        if (Files.size(file) > LARGEST) {
            throw new IOException("larger than " + LARGEST + " bytes");
        }
        try {
            Properties values = new Properties();
            values.load(new StringReader(Files.readString(file)));
            if (!FORMAT.equals(required(values, "format"))) {
                throw new IOException("this version reads format " + FORMAT + " only");
            }
            BranchId branch = BranchId.parse(required(values, "xid"));
            if (!file.endsWith(name(branch))) {
                throw new IOException("the xid does not match the file name");
            }
            Decision decision = new Decision(branch, Decision.Outcome.valueOf(required(values, "outcome")),
                    required(values, "qmid"), required(values, "address"), required(values, "owner"),
                    Instant.parse(required(values, "since")));
            return decision.outcome() == Decision.Outcome.ROLLBACK && "false".equals(values.getProperty("prepared"))
                    ? decision.unprepared() : decision;
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static String required(Properties values, String key) throws IOException {
        String value = values.getProperty(key);
        if (value == null) {
            throw new IOException(key + " is missing");
        }
        return value.strip();
    }

    /** Returns when the file is on disk. After a crash it is either complete or absent. */
    static void write(Path directory, Decision decision) throws IOException {
        Properties values = new Properties();
        values.putAll(Map.of("format", FORMAT, "xid", decision.branch().toString(),
                "outcome", decision.outcome().name(), "qmid", decision.qmid(), "address", decision.address(),
                "owner", decision.owner(), "since", decision.since().toString()));
        if (!decision.prepared()) {
            values.put("prepared", "false");
        }
        DurableFiles.createDirectories(directory);
        DurableFiles.writeStrictly(directory.resolve(name(decision.branch())),
                Files.createTempFile(directory, "draft", ".tmp"),
                out -> values.store(new OutputStreamWriter(out, StandardCharsets.UTF_8),
                        "Backstop deletes this file when the queue manager has confirmed the outcome."));
    }

    /** Unlike {@link Files#isDirectory}, throws if that cannot be told, as with a link to a volume that is gone. */
    static boolean isDirectory(Path path) throws IOException {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class).isDirectory();
        } catch (IOException e) {
            Path parent = path.toAbsolutePath().getParent();
            if ((parent != null && !isDirectory(parent))
                    || (e instanceof NoSuchFileException && !Files.isSymbolicLink(path))) {
                return false;
            }
            throw e;
        }
    }
}
