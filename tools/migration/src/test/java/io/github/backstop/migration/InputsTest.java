// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.migration.cell.Cell;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.io.file.PathUtils;
import org.apache.tomcat.jakartaee.ClassConverter;
import org.apache.tomcat.jakartaee.EESpecProfiles;
import org.json.JSONObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Profiles, configuration archives and packed applications. */
class InputsTest {
    @MessageDriven(name = "ClaimBean", activationConfig =
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "jms/Stale"))
    static class Annotated { }

    @TempDir
    private Path directory;
    private TestCell cell;

    @BeforeEach
    void copyCell() throws IOException {
        cell = new TestCell(directory);
    }

    static byte[] zip(Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : new TreeMap<>(entries).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private byte[] javaxModule(String port) throws IOException {
        ByteArrayOutputStream bean = new ByteArrayOutputStream();
        try (InputStream in = getClass().getResourceAsStream("InputsTest$Annotated.class")) {
            new ClassConverter().convert("Bean.class", in, bean, EESpecProfiles.JEE8);
        }
        assertThat(bean.toString(StandardCharsets.ISO_8859_1)).contains("javax/ejb");
        return zip(Map.of("Bean.class", bean.toByteArray(), "META-INF/jboss-ejb3.xml", "<mine/>".getBytes(),
                "META-INF/ibm-ejb-jar-bnd.xml", cell.read(TestCell.BINDING).replace("ClaimsPort", port).getBytes()));
    }

    private byte[] ear(String port) throws IOException {
        return zip(Map.of("claims-ejb.jar", javaxModule(port)));
    }

    private void assertConvertedEar() throws IOException {
        try (FileSystem ear = FileSystems.newFileSystem(cell.output.resolve("n1.s1/apps/claims.ear"))) {
            assertConverted(ear.getPath("claims-ejb.jar"));
        }
    }

    private static void assertConverted(Path module) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(module)) {
            assertThat(jar.getPath("Bean.class")).content(StandardCharsets.ISO_8859_1).contains("jakarta/ejb")
                    .doesNotContain("javax/ejb");
            assertThat(jar.getPath("META-INF/glassfish-ejb-jar.xml")).content().contains("lp/ClaimsPort")
                    .as("overrides the annotation").contains(">destinationLookup<");
            assertThat(jar.getPath("META-INF/jboss-ejb3.xml")).content().contains("java:/lp/ClaimsPort");
            assertThat(jar.getPath("META-INF/jboss-ejb3.xml.original")).hasContent("<mine/>");
            assertThat(jar.getPath("META-INF/ibm-ejb-jar-bnd.xml")).content().contains("jca-adapter");
        }
    }

    @Test
    void aServerInsideAnXmiRootIsRead() throws Exception {
        cell.replace(TestCell.SERVER, "<process:", "<xmi:XMI" + TestCell.XMI + "><xmi:Documentation/><process:")
                .replace(TestCell.SERVER, "</process:Server>", "</process:Server></xmi:XMI>");

        assertThat(cell.migrate()).contains("port ClaimsPort");
    }

    @Test
    void theSavedCellWinsOverAWorkspace() throws Exception {
        cell.write("../../../wstemp/4711/workspace/cells/c1/" + TestCell.SERVER, "<Server/>");

        assertThat(cell.migrate()).contains("port ClaimsPort");
        assertThat(Cell.read(directory).servers().get(0).ports()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "cells/c1/"})
    void aBindingIsFoundInAnEarInAConfigurationArchive(String prefix) throws Exception {
        Path car = Files.write(directory.resolve("x.car"), zip(Map.of(
                prefix + TestCell.SERVER, cell.read(TestCell.SERVER).getBytes(),
                prefix + "resources.xml", cell.read("resources.xml").getBytes(),
                prefix + "applications/claims.ear/claims.ear", ear("ClaimsPort"))));

        assertThat(cell.run(car).out()).contains("1 listener port,").doesNotContain("BSTP0501W");
        assertConvertedEar();
    }

    @Test
    void theCellsBindingsWinOverThoseOfAGivenEar() throws Exception {
        byte[] original = ear("DevelopersPort");
        Path ear = Files.write(directory.resolve("claims-2.0.ear"), original);
        cell.write("nodes/n2/servers/s2/server.xml", cell.read(TestCell.SERVER));

        assertThat(cell.migrate("--ear", ear.toString())).doesNotContain("DevelopersPort");
        assertConvertedEar();
        assertThat(ear).hasBinaryContent(original);
        assertThat(cell.output.resolve("n2.s2/apps/claims.ear"))
                .hasSameBinaryContentAs(cell.output.resolve("n1.s1/apps/claims.ear"));
    }

    @Test
    void aSingleModuleIsConverted() throws Exception {
        Path jar = Files.write(directory.resolve("beans.jar"), javaxModule("ClaimsPort"));
        PathUtils.deleteDirectory(cell.root.resolve("applications"));
        cell.migrate("--ear", jar.toString());

        assertConverted(cell.output.resolve("n1.s1/apps/beans.jar"));
    }

    @Test
    void aDamagedOrWrongEarIsRefusedBeforeAnythingIsWritten() throws Exception {
        for (byte[] bytes : List.of(new byte[0], "not an archive, but long enough for a header".getBytes(),
                Arrays.copyOf(ear("P"), 300), zip(Map.of("../claims-ejb.jar", javaxModule("P"))),
                zip(Map.of("other.jar", javaxModule("P"))))) {
            TestCell.Run run = cell.run(cell.root, "--ear=" + Files.write(directory.resolve("claims.ear"), bytes));

            assertThat(run.exit()).isOne();
            assertThat(run.err()).hasLineCount(1).contains("BSTP0523E", "claims.ear");
            assertThat(cell.output).doesNotExist();
        }
    }

    @Test
    void theResultCanBeJson() throws Exception {
        JSONObject result = new JSONObject(cell.queue("odd='a \"b\"'").run(cell.root, "--json").out());

        assertThat(result.query("/servers/0/ports/0")).isEqualTo("ClaimsPort");
        assertThat(result.query("/servers/0/findings/0/text")).asString().contains("odd=a \"b\"");
        assertThat(result.query("/servers/0/findings/0/line")).isEqualTo(5);
    }

    @Test
    void theSubcommandHasTheExitCodesOfTheBackstopCommand() {
        StringWriter out = new StringWriter();
        CommandLine command = new CommandLine(new MigrateCommand()).setOut(new PrintWriter(out))
                .setErr(new PrintWriter(new StringWriter()));

        assertThat(command.execute("--json", directory + "/missing", cell.output.toString())).isEqualTo(1);
        assertThat(new JSONObject(out.toString()).query("/error/id")).isEqualTo("BSTP0523E");
        assertThat(command.execute("one")).isEqualTo(2);
        assertThat(command.execute("--help")).isZero();
    }
}
