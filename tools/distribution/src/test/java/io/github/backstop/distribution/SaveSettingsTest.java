// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the production set-up needs a POSIX shell")
class SaveSettingsTest {
    private static final String SAVE = "sh setup/production/save-settings.sh ";
    private static final String SETTINGS = "setup/production/settings.sh";
    private static final String EVERY_CHARACTER = IntStream.rangeClosed(' ', '~').mapToObj(Character::toString)
            .collect(Collectors.joining("", "secret", "\\n ü"));

    @TempDir
    private Path home;

    @BeforeEach
    void install() throws IOException {
        Files.createDirectories(home.resolve("setup/production/internal"));
        for (String name : List.of("save-settings.sh", "internal/settings-file.sh")) {
            Files.copy(Path.of("src/dist/setup/production", name), home.resolve("setup/production/" + name));
        }
        write(SETTINGS, "export BACKSTOP_HOME=\"$PWD\"\n# export MQ_KEEP_ORDER=false\nexport MQ_PASSWORD='"
                + EVERY_CHARACTER.replace("'", "'\\''") + "'\n");
    }

    @Test
    void libertyGetsResolvedValuesWithoutQuotes() throws Exception {
        Path file = write("server.env", "keystore_password=no final newline");

        assertThat(run(0, SAVE + "server.env")).doesNotContain("secret");

        assertThat(values(file)).containsExactly("keystore_password=no final newline",
                "BACKSTOP_HOME=" + home.toRealPath(), "MQ_PASSWORD=" + EVERY_CHARACTER);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
        assertThat(home.toFile().list()).containsOnly("setup", "server.env");
    }

    @ParameterizedTest
    @CsvSource({"standalone.conf, JAVA_OPTS=-Xmx1g", "server.env, # enable_variable_expansion"})
    void aFileThatRunsAsAScriptGetsQuotedExports(String name, String text) throws Exception {
        write(name, text);

        run(0, SAVE + name);

        assertThat(run(0, ". ./" + name + "; printenv MQ_PASSWORD")).isEqualTo(EVERY_CHARACTER + "\n");
    }

    @ParameterizedTest
    @CsvSource({"cat", "awk '{ print $0 \"\\r\" }'"})
    void anotherRunReplacesOnlyItsOwnLines(String editor) throws Exception {
        run(0, SAVE + "server.env; (echo FIRST=1; cat server.env; echo LAST=2) | " + editor
                + " > shared.env; ln -sf shared.env server.env");
        write(SETTINGS, "export MQ_PASSWORD='#new' OWN=$GIVEN\n. ./secrets.env");
        write("secrets.env", "MQ_USER=orders");

        run(0, "GIVEN=3 MQ_USER=orders " + SAVE + "server.env");

        assertThat(values(home.resolve("shared.env")))
                .containsExactly("FIRST=1", "MQ_PASSWORD=#new", "MQ_USER=orders", "OWN=3", "LAST=2");
    }

    @Test
    void eachValueThatIsNotAsciiIsNamed() throws Exception {
        write(SETTINGS, "export DB_PASSWORD='secret€' MQ_USER='~ \t' OWN=ü");

        String output = run(0, SAVE + "server.env");

        assertThat(output).contains("DB_PASSWORD is not ASCII", "OWN is not ASCII").doesNotContain("MQ_USER", "secret");
    }

    @Test
    void aVariableThatOnlyTheShellHasIsNamed() throws Exception {
        assertThat(run(0, "MQ_KEEP_ORDER=false " + SAVE + "server.env")).contains("MQ_KEEP_ORDER is not saved");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            server.env      | A='secret\\nB=1' | OWN=1                                | A has a line break
            server.env      | A='secret${b}'   | OWN=1                                | A contains ${
            server.env      | A='secret        | OWN=1                                | has an error
            server.env      | export\u00a0A=secret | OWN=1                           | line 1, byte 7: U+00A0
            server.env      | A=secret         | A=older                              | remove it from one
            server.env      | A=secret         | # End of the values from settings.sh | has lost a comment
            server.env      | ""               | OWN=1                                | sets no variable
            server.xml      | A=secret         | OWN=1                                | not server.xml
            standalone.conf | A=secret         | OWN=1                                | is missing
            no/server.env   | A=secret         | OWN=1                                | is missing""")
    void aMistakeChangesNothing(String argument, String settings, String before, String error) throws Exception {
        write(SETTINGS, settings.replace("\\n", "\n"));
        Path file = write("server.env", before);

        assertThat(run(1, SAVE + argument)).contains(error).doesNotContain("secret");

        assertThat(file).hasContent(before);
        assertThat(home.toFile().list()).containsOnly("setup", "server.env");
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret$$w0rd", "CORP\\secret", "secret$#1", "Top>secret", "secret&", "secret;", "~/secret",
        "\"secret$$\"", "\"secret$HOME\"", "\"CORP\\\\secret\"", "se\"cr\"et", "secret`true`", "secret|true"})
    void aValueThatTheShellWouldChangeIsRefused(String typed) throws Exception {
        write(SETTINGS, "MQ_USER=orders\nexport OWN='a b' MQ_PASSWORD=" + typed);

        assertThat(run(1, SAVE + "server.env")).contains("line 2", "MQ_PASSWORD", "single quotes")
                .doesNotContain("secret");

        assertThat(home.toFile().list()).containsOnly("setup");
    }

    @Test
    void whatIsMeantForTheShellStillWorks() throws Exception {
        write("password", "from a file");
        write(SETTINGS, """
                export A="$PWD/orders.p12" B="https://${GIVEN}/a?b&c" # not $$ or \\
                C=x; export D=pa#ss
                E_PASSWORD="$(cat password)"
                F_PASSWORD=$GIVEN G_PASSWORD="two words"
                """);

        run(0, "GIVEN=host " + SAVE + "server.env");

        assertThat(values(home.resolve("server.env"))).containsExactly("A=" + home.toRealPath() + "/orders.p12",
                "B=https://host/a?b&c", "C=x", "D=pa#ss", "E_PASSWORD=from a file", "F_PASSWORD=host",
                "G_PASSWORD=two words");
    }

    @ParameterizedTest
    @CsvSource({"windows-1252", "UTF-16LE"})
    void aValueThatIsNotUtf8IsRefused(Charset charset) throws Exception {
        Files.writeString(home.resolve(SETTINGS), "export MQ_PASSWORD='secret-grün'\n", charset);

        assertThat(run(1, SAVE + "server.env")).contains("UTF-8").doesNotContain("secret");

        assertThat(home.resolve("server.env")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"0.10.0, server.env, MQ_USER=billing", "0.10.0, standalone.conf, export MQ_USER='billing'"})
    void replacesTheLinesThatAReleasedScriptWrote(String release, String name, String line) throws Exception {
        Path file = Files.copy(Path.of("src/test/resources/released", release, name), home.resolve(name));
        write(SETTINGS, "export MQ_USER=billing");

        run(0, SAVE + name);

        assertThat(values(file)).containsExactly("OWN=1", line);
    }

    private static List<String> values(Path file) throws IOException {
        return Files.readAllLines(file).stream().filter(line -> !line.startsWith("#")).toList();
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(home.resolve(name), text);
    }

    private String run(int exitCode, String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script).directory(home.toFile());
        builder.environment().keySet().retainAll(List.of("PATH"));
        Process shell = builder.redirectErrorStream(true).start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
