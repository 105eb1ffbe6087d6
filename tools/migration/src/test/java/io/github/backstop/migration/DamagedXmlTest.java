// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** XML as PowerShell, an editor or a web page leaves it. */
class DamagedXmlTest {
    @TempDir
    private Path directory;

    private static byte[] xml(String root, String declared, Charset saved, String space) {
        return "<?xml version='1.0' encoding='%s'?>\n<%s%sid='für'/>".formatted(declared, root, space).getBytes(saved);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UTF-8  | x-UTF-16LE-BOM | 0020 | it declares the encoding UTF-8, but is saved as UTF-16LE
            UTF-8  | UTF-16         | 0020 | it declares the encoding UTF-8, but is saved as UTF-16BE
            utf-16 | UTF-8          | 0020 | it declares the encoding utf-16, but is saved as UTF-8
            UTF-8  | windows-1252   | 0020 | it declares the encoding UTF-8, but is saved in another encoding
            UTF-8  | UTF-8          | 00A0 | has the invisible character U+00A0 (NO-BREAK SPACE)
            UTF-16 | x-UTF-16LE-BOM | 200B | has the invisible character U+200B (ZERO WIDTH SPACE)
            """)
    void theRefusalNamesTheFileAndTheCause(String declared, Charset saved, String code, String cause)
            throws IOException {
        String space = Character.toString(Integer.parseInt(code, 16));
        TestCell cell = new TestCell(directory);
        Path server = Files.write(directory.resolve("server.xml"), xml("server", declared, saved, space));

        assertThat(cell.run(server).err()).contains("server.xml", cause);
        for (String root : List.of("ejb-jar", "beans", "persistence")) {
            Path archive = Files.write(directory.resolve("claims.jar"),
                    InputsTest.zip(Map.of("META-INF/" + root + ".xml", xml(root, declared, saved, space))));
            TestCell.Run run = cell.run(archive);

            assertThat(run.exit()).as(root).isNotZero();
            assertThat(run.out() + run.err()).contains(root + ".xml", cause);
        }
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, x-UTF-16LE-BOM", "windows-1252, windows-1252"})
    void aFileInTheEncodingThatItDeclaresIsRead(String declared, Charset saved) throws IOException {
        Path server = Files.write(directory.resolve("server.xml"), xml("server", declared, saved, " "));

        assertThat(new TestCell(directory).run(server).err()).doesNotContain("encoding", "well-formed");
    }
}
