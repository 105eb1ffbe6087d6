// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs "Replace the files" of docs/reference/upgrading.md in a directory where every file differs from the new one. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the production set-up needs a POSIX shell")
class ReplaceFilesIT {
    private static final String EDITABLE = "examples/.*|deploy/(.*sample|order-service|billing)\\.[je]ar"
            + "|setup/.*(/settings\\.sh|/Containerfile|\\.(asadmin|cli|xml|args|mqsc|properties|json|ya?ml))";
    private static final List<String> OWN = List.of("deploy/postgresql.jar", "deploy/javax/shop.ear", "bin/start",
            "setup/production/mine.sh", "orders.p12");
    private static final List<String> OBSOLETE = List.of("lib/backstop-cli-0.1.0.jar", "docs/gone.png",
            "setup/production/install.sh", "setup/production/internal/xml.awk",
            "maven/io/github/backstop/backstop-bom/0.1.0/backstop-bom-0.1.0.pom");

    private static Unpacked release;
    private static Unpacked withoutExtras;
    private Unpacked installed;

    @BeforeAll
    static void unpack(@TempDir Path directory) throws IOException {
        release = Unpacked.withExtras(directory.resolve("both"));
        withoutExtras = Unpacked.of("zip", directory.resolve("main"));
    }

    @BeforeEach
    void install(@TempDir Path directory) throws IOException {
        installed = new Unpacked(directory);
        for (String name : Packager.files(release.home()).keySet()) {
            boolean isNew = name.startsWith("setup/domain/") || name.startsWith("setup/example/");
            if (!isNew) {
                write(name);
            }
        }
        for (String name : OWN) {
            write(name);
        }
        for (String name : OBSOLETE) {
            write(name);
        }
    }

    @Test
    @Tag("slow")
    void onlyTheFilesThatAUserEditsOrAddsStay() throws Exception {
        Map<String, String> kept = installed.checksums();
        kept.keySet().removeIf(name -> !name.matches(EDITABLE) && !OWN.contains(name));
        Map<String, String> expected = new TreeMap<>(release.checksums());
        expected.putAll(kept);

        assertThat(replaceTheFiles(release.home().toString())).isEqualTo(new Unpacked.Result(0, ""));

        assertThat(installed.checksums()).containsExactlyInAnyOrderEntriesOf(expected);
    }

    @Test
    void extrasThatTheNewDistributionLacksAreNotDeletedUnasked() throws Exception {
        Map<String, String> before = installed.checksums();

        Unpacked.Result result = replaceTheFiles(withoutExtras.home().toString());

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.output()).contains("extras.zip", "delete lib/javax");
        assertThat(installed.checksums()).isEqualTo(before);
    }

    @Test
    @Tag("slow")
    void aUserWhoNeedsNoExtrasKeepsNoneOfTheOldRelease() throws Exception {
        FileUtils.deleteDirectory(installed.home().resolve("lib/javax").toFile());

        assertThat(replaceTheFiles(withoutExtras.home().toString())).isEqualTo(new Unpacked.Result(0, ""));

        assertThat(Packager.files(installed.home()).keySet()).containsAll(OWN)
                .noneMatch(name -> name.matches("deploy/(backstop\\.ear|javax/backstop.*)|lib/bcp.*|.*-extras\\..*"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "missing", "setup"})
    void aWrongDirectoryChangesNothing(String directory) throws Exception {
        Map<String, String> before = installed.checksums();

        assertThat(replaceTheFiles(directory).exitCode()).isNotZero();

        assertThat(installed.checksums()).isEqualTo(before);
    }

    private void write(String name) throws IOException {
        Path file = installed.home().resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "earlier");
    }

    /** Like a terminal, this shell goes on after an error. */
    private Unpacked.Result replaceTheFiles(String from) throws IOException, InterruptedException {
        String commands = Files.readString(release.home().resolve("docs/reference/upgrading.md"))
                .replaceFirst("(?s).*?## Replace the files.*?```sh(.*?)```.*", "$1");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", commands).directory(installed.home().toFile());
        builder.environment().put("NEW", from);
        Process shell = builder.redirectErrorStream(true).start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Unpacked.Result(shell.waitFor(), output);
    }
}
