// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.json.JSONException;
import org.json.JSONObject;

/**
 * The output directory of one server. A run writes a draft, which replaces the earlier run's files only when it is
 * complete, and only if the user has changed none of them.
 */
final class ServerDirectory implements AutoCloseable {
    /** A JSON object with the SHA-256 of each written file, by its path. */
    private static final String CHECKSUMS = ".checksums.json";
    private static final long LARGEST_CHECKSUMS = 32 << 20;

    private final Path directory;
    private final Path draft;

    ServerDirectory(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            // No pattern finds every secret of the input, and edited files and archives keep theirs.
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        }
        draft = Files.createTempDirectory(directory, ".draft");
    }

    Path draft() {
        return draft;
    }

    /** @param inputs the real paths of the files that the run has read */
    void publish(Set<Path> inputs) throws IOException {
        Map<String, String> written = drafted();
        Map<String, String> earlier = recorded();
        Set<String> affected = new TreeSet<>(written.keySet());
        affected.addAll(earlier.keySet());
        affected.removeIf(name -> !Files.exists(directory.resolve(name)));
        List<String> changed = new ArrayList<>();
        for (String name : affected) {
            Path file = directory.resolve(name);
            if (inputs.contains(file.toRealPath())) {
                throw new IOException(file + " is also an input; choose another output directory");
            }
            String present = Files.isRegularFile(file) ? checksum(file) : "";
            if (!present.equals(earlier.get(name)) && !present.equals(written.get(name))) {
                changed.add(name);
            }
        }
        if (!changed.isEmpty()) {
            throw new IOException(directory + " has " + changed + ", which may hold your changes, so nothing there is "
                    + "replaced; move these files away, or choose another output directory");
        }
        for (String name : affected) {
            deleteWithEmptyParents(directory.resolve(name));
        }
        Files.writeString(draft.resolve(CHECKSUMS), new JSONObject(written).toString(1));
        for (String name : Stream.concat(Stream.of(CHECKSUMS), written.keySet().stream()).toList()) {
            Files.createDirectories(directory.resolve(name).getParent());
            Files.move(draft.resolve(name), directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
        keepEmptyDirectories();
    }

    /** The report may ask the user to put a driver into one. */
    private void keepEmptyDirectories() throws IOException {
        try (Stream<Path> top = Files.list(draft)) {
            for (Path one : top.toList()) {
                Files.createDirectories(directory.resolve(one.getFileName()));
            }
        }
    }

    private void deleteWithEmptyParents(Path file) throws IOException {
        Files.delete(file);
        for (Path parent = file.getParent(); Files.isDirectory(parent, LinkOption.NOFOLLOW_LINKS)
                && PathUtils.isEmptyDirectory(parent); parent = parent.getParent()) {
            Files.delete(parent); // ends at the server's directory, which holds the draft
        }
    }

    private Map<String, String> drafted() throws IOException {
        Map<String, String> checksums = new TreeMap<>();
        try (Stream<Path> files = Files.walk(draft)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                checksums.put(draft.relativize(file).toString().replace(draft.getFileSystem().getSeparator(), "/"),
                        checksum(file));
            }
        }
        return checksums;
    }

    /** Without a readable record, every file that differs counts as the user's. */
    private Map<String, String> recorded() throws IOException {
        Path file = directory.resolve(CHECKSUMS);
        if (!Files.isRegularFile(file) || Files.size(file) > LARGEST_CHECKSUMS) {
            return Map.of();
        }
        try {
            JSONObject record = new JSONObject(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            Map<String, String> checksums = new TreeMap<>();
            record.keySet().stream().filter(ServerDirectory::isInside)
                    .forEach(name -> checksums.put(name, record.getString(name)));
            return Collections.unmodifiableMap(checksums);
        } catch (JSONException damaged) {
            return Map.of();
        }
    }

    private static boolean isInside(String name) {
        return Stream.of(name.split("[/\\\\]", -1)).noneMatch(part -> part.matches("\\.{0,2}|\\w:.*|(?s).*\\00.*"));
    }

    private static String checksum(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            new DigestInputStream(in, digest).transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException everyJvmHasIt) {
            throw new IllegalStateException(everyJvmHasIt);
        }
    }

    @Override
    public void close() throws IOException {
        PathUtils.deleteDirectory(draft);
    }
}
