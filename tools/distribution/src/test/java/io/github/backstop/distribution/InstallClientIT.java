// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.json.JSONObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code backstop install-client} on the built archives, with IBM's jars. */
@Tag("tools")
class InstallClientIT {
    private static final String JAKARTA = "com.ibm.mq.jakarta.client";
    private static final String JAVAX = "com.ibm.mq.allclient";

    @TempDir
    private Path directory;
    private Unpacked full;
    private Path jakarta;
    private Path javax;

    @BeforeEach
    void unpack() throws IOException {
        full = Unpacked.withExtras(directory.resolve("full"));
        jakarta = full.extract("deploy/backstop.rar", JAKARTA, directory);
        javax = full.extract("deploy/javax/backstop-javax.rar", JAVAX, directory);
    }

    private static List<String> contents(Unpacked distribution) throws IOException {
        return distribution.parts().stream().map(part -> part.purl() + part.places() + part.hashes()).toList();
    }

    /** What is read of a later client. */
    private Path update() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, "99.0.0.5 - p9900-L991231");
        Path file = directory.resolve("update.jar");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            jar.putNextEntry(new ZipEntry("com/ibm/mq/jakarta/jms/MQConnectionFactory.class"));
        }
        return file;
    }

    @Test
    void completesTheDistributionWithoutTheClient() throws Exception {
        Unpacked bare = Unpacked.of("zip.no-client", directory.resolve("bare"));
        assertThat(bare.backstop("--help").output()).contains("install-client", "qmgr", "Not available");
        for (String command : List.of("doctor", "migrate", "render", "install")) {
            assertThat(bare.backstop(command, "Q", "--json")).isEqualTo(new Unpacked.Result(1, "backstop " + command
                    + " needs IBM's client: run 'backstop install-client JAR' first" + System.lineSeparator()));
        }

        assertThat(bare.backstop("install-client", jakarta, javax).exitCode()).isZero();

        assertThat(contents(bare)).isEqualTo(contents(full));
        try (EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QL(Q)").start()) {
            assertThat(bare.backstop("put", "Q", "hello", "--address=127.0.0.1(" + mq.port() + ")").output())
                    .startsWith("ID:");
        }
    }

    @Test
    void anUpdateReplacesEveryCopyOfItsEdition() throws Exception {
        Path ear = full.home().resolve("deploy/backstop.ear");
        LocalDateTime built = timeOfRar(ear);

        JSONObject result = new JSONObject(full.backstop("install-client", update(), "--json").output());

        assertThat(result.getJSONArray("changed").length()).isEqualTo(4);
        assertThat(result.getJSONArray("unchanged").length()).isEqualTo(2);
        List<Part> parts = full.parts();
        assertThat(parts).filteredOn(part -> part.artifact().equals(JAKARTA)).singleElement()
                .satisfies(part -> assertThat(part.places()).hasSize(4).allMatch(place -> place.contains("99.0.0.5")));
        assertThat(parts).extracting(Part::artifact).contains(JAVAX);
        assertThat(timeOfRar(ear)).as("Liberty's cache goes by it").isNotEqualTo(built);
    }

    @Test
    void theMainZipAloneTakesAnUpdateAndNamesTheExtrasForTheRest() throws Exception {
        Unpacked main = Unpacked.of("zip", directory.resolve("main"));

        assertThat(main.backstop("install-client", jakarta, javax).output()).contains("extras.zip");
        assertThat(main.backstop("install-client", jakarta, "--into", "deploy/backstop.ear").output())
                .contains("extras.zip");
        assertThat(main.backstop("install-client", jakarta, "--into", "shop.ear").output()).doesNotContain("extras");
        JSONObject result = new JSONObject(main.backstop("install-client", update(), "--json").output());

        assertThat(result.getJSONArray("changed").length()).isEqualTo(3);
        assertThat(result.getJSONArray("unchanged")).isEmpty();
    }

    private static LocalDateTime timeOfRar(Path ear) throws IOException {
        try (ZipFile zip = new ZipFile(ear.toFile())) {
            return zip.getEntry("backstop.rar").getTimeLocal();
        }
    }

    @Test
    void changesOnlyAnInstalledArchiveAndKeepsWhatWasAddedToIt() throws Exception {
        Path installed = Files.copy(full.home().resolve("deploy/backstop.rar"), directory.resolve("mq adapter.rar"));
        try (FileSystem rar = FileSystems.newFileSystem(installed)) {
            Files.writeString(rar.getPath("META-INF/ironjacamar.xml"), "<ironjacamar/>");
            Files.copy(jakarta, rar.getPath("renamed.jar"));
        }
        Map<String, String> before = full.checksums();

        assertThat(full.backstop("install-client", update(), "--into", installed).exitCode()).isZero();

        try (ZipFile rar = new ZipFile(installed.toFile())) {
            assertThat(rar.stream().map(ZipEntry::getName)).contains("META-INF/ironjacamar.xml", "META-INF/ra.xml")
                    .filteredOn(name -> name.matches("com.ibm.*|renamed.*")).containsExactly(JAKARTA + "-99.0.0.5.jar");
        }
        assertThat(full.checksums()).isEqualTo(before);
    }

    @Test
    void badInputIsRefusedInOneLineAndChangesNothing() throws Exception {
        Path cut = Files.write(directory.resolve("cut.jar"), Arrays.copyOf(Files.readAllBytes(jakarta), 1_000_000));
        byte[] rar = Files.readAllBytes(full.home().resolve("deploy/backstop.rar"));
        rar[2_000]++;
        Path damaged = Files.write(directory.resolve("damaged.rar"), rar);
        Map<String, String> before = full.checksums();

        refused("there is no file", "missing.jar");
        refused("cannot be read as a jar", cut);
        refused("is not IBM's client", "deploy/sample.jar");
        refused("needs " + JAKARTA, javax, "--into", "deploy/backstop.rar");
        refused("neither", jakarta, "--into", "deploy/backstop.rar", "--into", "deploy/backstop-no-rar.ear");
        refused("cannot be rewritten", jakarta, "--into", "deploy/backstop.ear", "--into", damaged);
        refused("no archive needs", jakarta, javax, "--into", "deploy/backstop.rar");

        assertThat(full.checksums()).isEqualTo(before);
    }

    private void refused(String reason, Object... arguments) throws IOException, InterruptedException {
        Unpacked.Result result = full.backstop(Stream.concat(Stream.of("install-client"), Stream.of(arguments))
                .toArray());
        assertThat(result.output()).contains(reason).hasLineCount(1);
        assertThat(result.exitCode()).isEqualTo(1);
    }
}
