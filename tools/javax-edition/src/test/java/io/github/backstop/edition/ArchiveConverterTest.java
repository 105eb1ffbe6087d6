// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.edition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveConverterTest {
    private static final byte[] JAKARTA_CLASS = bytes("Ljakarta/jms/Queue;");

    @TempDir
    private Path directory;

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private byte[] convert(String members, Map<String, byte[]> entries) throws Exception {
        return convert(Files.createTempDirectory(directory, "run"), members, entries);
    }

    private byte[] convert(Path root, String members, Map<String, byte[]> entries) throws Exception {
        Files.writeString(root.resolve("Bean.java"), "class Bean { " + members + " }");
        Path api = Path.of(javax.jms.Queue.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Path target = root.resolve("out.ear");
        ArchiveConverter.convert(Map.of(Files.write(root.resolve("in.ear"), Zip.write(entries)), target),
                new RenamedSources(List.of(root), List.of(api), 17),
                Files.writeString(root.resolve("allclient.jar"), "javax"),
                Files.createDirectories(root.resolve("work")));
        return Files.readAllBytes(target);
    }

    @Test
    void recompilesNestedClassesSwapsTheClientAndKeepsLibraries() throws Exception {
        byte[] library = Zip.write(Map.of("notes.xml", bytes("jakarta.jms")));
        byte[] war = Zip.write(Map.of("WEB-INF/classes/Bean.class", JAKARTA_CLASS, "WEB-INF/lib/other.jar", library,
                "WEB-INF/more.xml", bytes("<ä>jakarta.jms.Queue</ä>")));
        Map<String, byte[]> input = Map.of("shop.war", war, "lib/com.ibm.mq.jakarta.client-10.jar", bytes("jakarta"));
        String members = "record Inner(jakarta.jms.Queue queue) { }";

        byte[] output = convert(members, input);

        assertThat(Zip.read(output)).containsOnlyKeys("shop.war", "lib/allclient.jar");
        Map<String, byte[]> converted = Zip.read(Zip.read(output).get("shop.war"));
        assertThat(converted.get("WEB-INF/classes/Bean$Inner.class")).asString(StandardCharsets.ISO_8859_1)
                .contains("javax/jms/Queue").doesNotContain("jakarta");
        assertThat(converted.get("WEB-INF/lib/other.jar")).isEqualTo(library);
        assertThat(converted.get("WEB-INF/more.xml")).isEqualTo(bytes("<ä>javax.jms.Queue</ä>"));
        assertThat(convert(members, input)).as("a second build").isEqualTo(output);
    }

    @Test
    void compilesAgainOnlyWhenASourceOrALibraryHasChanged() throws Exception {
        String members = "record Inner() { }";
        convert(directory, members, Map.of("Bean.class", JAKARTA_CLASS));
        Files.writeString(directory.resolve("work/classes/Bean.class"), "kept");

        assertThat(Zip.read(convert(directory, members, Map.of("Bean.class", JAKARTA_CLASS, "commit", bytes("new")))))
                .containsEntry("Bean.class", bytes("kept")).containsEntry("commit", bytes("new"));
        Map<String, byte[]> withLibrary = Map.of("Bean.class", JAKARTA_CLASS, "a.jar",
                Zip.write(Map.of("a", bytes("a"))));
        assertThat(Zip.read(convert(directory, members, withLibrary))).doesNotContainEntry("Bean.class", bytes("kept"));
        assertThat(Zip.read(convert(directory, "", withLibrary))).containsOnlyKeys("Bean.class", "a.jar");
    }

    @Test
    void failsOnACallThatJavaEeLacks() {
        assertThatThrownBy(() -> convert("Object e = new jakarta.jms.JMSException(\"a\", null, new Exception());",
                Map.of("Bean.class", JAKARTA_CLASS))).hasMessageContainingAll("against Java EE", "Bean.java:1");
    }

    @Test
    void failsOnALibraryThatNeedsJakarta() {
        assertThatThrownBy(() -> convert("", Map.of("other.jar", Zip.write(Map.of("Other.class", JAKARTA_CLASS,
                "Names.class", bytes("Ljavax/naming/Context;"))))))
                .hasMessageContaining("Other.class in other.jar uses Jakarta EE");
    }

    @Test
    void keepsALibraryThatServesBothNamespaces() throws Exception {
        byte[] library = Zip.write(Map.of("New.class", JAKARTA_CLASS, "Old.class", bytes("Ljavax/jms/Queue;")));

        assertThat(Zip.read(convert("", Map.of("Bean.class", JAKARTA_CLASS, "both.jar", library))).get("both.jar"))
                .isEqualTo(library);
    }
}
