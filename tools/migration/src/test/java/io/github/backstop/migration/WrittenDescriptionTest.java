// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.description.file.DescriptionFile;
import io.github.backstop.description.model.Bean;
import io.github.backstop.description.model.Description;
import io.github.backstop.description.resolve.Installations;
import io.github.backstop.description.write.Conversion;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a migration, the description stands in for the cell. */
class WrittenDescriptionTest {
    private static final String DESCRIPTOR = """
            <ejb-jar xmlns='http://xmlns.jcp.org/xml/ns/javaee' version='3.2'><enterprise-beans><message-driven>
            <ejb-name>ClaimBean</ejb-name>%s</message-driven></enterprise-beans></ejb-jar>""".formatted(
            Stream.of("mode", "partnerPassword", "limit").map(name -> "<env-entry><env-entry-name>" + name
                    + "</env-entry-name><env-entry-type>java.lang.String</env-entry-type>"
                    + "<env-entry-value>TEST</env-entry-value></env-entry>").collect(Collectors.joining()));

    @TempDir
    private Path directory;

    @Test
    void theCellsValuesReachARenderedArchiveAndItsSecretStaysOutOfTheFile() throws IOException {
        Path server = migrateWith("<env-entry name='mode' value='LIVE'/>"
                + "<env-entry name='partnerPassword' value='sesame'/>");
        DescriptionFile file = DescriptionFile.read(server.resolve(DescriptionFile.NAME));

        assertThat(file.description().applications().get("claims.ear").beans()).singleElement().isEqualTo(
                new Bean("ClaimBean", "ClaimsPort", Map.of(), Map.of(),
                        Map.of("mode", "LIVE", "partnerPassword", "${ENTRY_PARTNERPASSWORD}"), ""));
        assertThatThrownBy(() -> Installations.of(file)).hasMessageContaining("ENTRY_PARTNERPASSWORD has no value");

        Path secrets = server.resolve("secrets.env");
        Files.writeString(secrets, Files.readString(secrets).replace("PARTNERPASSWORD=", "PARTNERPASSWORD='open'"));
        assertThat(renderedDescriptor(file))
                .containsSubsequence("mode", ">LIVE<", "partnerPassword", ">open<", "limit", ">TEST<");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Dear ${name}", "${PATH}", "${user.home}/reports", "costs $${amount}", "${", "$5", ""})
    void aValueThatOnlyLooksLikeAVariableReachesTheArchiveUnchanged(String value) throws IOException {
        Path server = migrateWith("<env-entry name='mode' value='" + value + "'/>");

        assertThat(renderedDescriptor(DescriptionFile.read(server.resolve(DescriptionFile.NAME))))
                .containsSubsequence("mode", value.isEmpty() ? "<env-entry-value/>" : ">" + value + "<", "limit");
    }

    /** Returns the output, away from the cell, which is gone. */
    private Path migrateWith(String bindings) throws IOException {
        TestCell cell = new TestCell(directory).write(TestCell.MODULE + "ejb-jar.xml", DESCRIPTOR)
                .replace(TestCell.BINDING, "</message-driven>", bindings + "</message-driven>");
        Files.write(cell.root.resolve("applications/claims.ear/claims.ear"),
                TestInput.zip("claims-ejb.jar", TestInput.zip("META-INF/ejb-jar.xml", DESCRIPTOR)));
        cell.migrate();
        PathUtils.deleteDirectory(cell.profile);
        return Files.move(cell.output.resolve("n1.s1"), directory.resolve("elsewhere"));
    }

    private String renderedDescriptor(DescriptionFile file) throws IOException {
        Path converted = directory.resolve("converted.ear");
        Conversion.all(Installations.of(file)).get(0).writeTo(converted);
        try (FileSystem ear = FileSystems.newFileSystem(converted);
                FileSystem jar = FileSystems.newFileSystem(ear.getPath("claims-ejb.jar"))) {
            return Files.readString(jar.getPath("META-INF/ejb-jar.xml"));
        }
    }

    @Test
    void factoriesOfOneQueueManagerShareWhatTheyHaveInCommon() throws Exception {
        TestCell cell = new TestCell(directory).resource("MQQueueConnectionFactory", "jndiName='jms/Other' "
                + "host='other.example.com' port='1414' channel='OTHER' queueManager='QM1' transportType='CLIENT'");

        Description description = cell.plan().description();

        assertThat(description.queueManagers()).containsOnlyKeys("QM1");
        assertThat(description.queueManagers().get("QM1")).doesNotContainKeys("hostName", "channel");
        assertThat(description.factories().get("jms/Other").properties())
                .containsEntry("hostName", "other.example.com").containsEntry("channel", "OTHER");
    }
}
