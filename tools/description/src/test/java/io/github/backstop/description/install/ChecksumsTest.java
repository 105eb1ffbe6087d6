// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChecksumsTest {
    @TempDir
    Path directory;

    @Test
    void onlyTheContentsOfEntriesCountAlsoInANestedArchive() throws IOException {
        Checksums checksums = new Checksums();
        Path first = ear("first.ear", 0, "code", "descriptor");

        assertThat(checksums.of(ear("later.ear", 1_000_000, "code", "descriptor"))).isEqualTo(checksums.of(first));
        Path converted = ear("converted.ear", 0, "code", "another descriptor");
        assertThat(checksums.of(converted)).isNotEqualTo(checksums.of(first));
        assertThat(Checksums.ofTheTeamsCode(List.of(converted))).isEqualTo(Checksums.ofTheTeamsCode(List.of(first)))
                .isNotEqualTo(Checksums.ofTheTeamsCode(List.of(ear("next.ear", 0, "new code", "descriptor"))));
    }

    private Path ear(String name, long time, String code, String descriptor) throws IOException {
        byte[] jar = zip(time, Map.of("Bean.class", code.getBytes(StandardCharsets.UTF_8), "META-INF/ejb-jar.xml",
                descriptor.getBytes(StandardCharsets.UTF_8)));
        return Files.write(directory.resolve(name), zip(time, Map.of("beans.jar", jar)));
    }

    private static byte[] zip(long time, Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> content : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(content.getKey()).setLastModifiedTime(FileTime.fromMillis(time)));
                zip.write(content.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
