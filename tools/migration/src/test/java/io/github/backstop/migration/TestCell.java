// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.archive.UnreadableInputException;
import io.github.backstop.migration.cell.Cell;
import io.github.backstop.migration.plan.Planner;
import io.github.backstop.migration.plan.ServerPlan;
import io.github.backstop.migration.write.AdapterJudge;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.apache.commons.io.file.PathUtils;

/** A copy of the cell {@code claims} that a test edits and migrates. It has one port, factory, queue and bean. */
public final class TestCell {
    static final String SERVER = "nodes/n1/servers/s1/server.xml";
    static final String MODULE = "applications/claims.ear/deployments/claims/claims-ejb.jar/META-INF/";
    static final String BINDING = MODULE + "ibm-ejb-jar-bnd.xml";
    static final String PORT_BINDING = "<listener-port name=\"ClaimsPort\"/>";
    static final String XMI = " xmlns:xmi='http://www.omg.org/XMI'";

    record Run(int exit, String out, String err) { }

    final Path profile;
    final Path root;
    final Path output;

    public TestCell(Path directory) throws IOException {
        profile = directory.resolve("profile");
        root = Files.createDirectories(profile.resolve("config/cells/c1"));
        output = directory.resolve("out");
        PathUtils.copyDirectory(Path.of("src/test/resources/cells/claims"), root);
    }

    TestCell write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).normalize().getParent());
        Files.writeString(root.resolve(file), text);
        return this;
    }

    String read(String file) throws IOException {
        return Files.readString(root.resolve(file));
    }

    TestCell replace(String file, String old, String text) throws IOException {
        assertThat(read(file)).contains(old);
        return write(file, read(file).replace(old, text));
    }

    public TestCell factory(String attributes, String children) throws IOException {
        return replace("resources.xml", "\"CLIENT\">", "\"CLIENT\" " + attributes + ">" + children);
    }

    public TestCell queue(String attributes) throws IOException {
        return replace("resources.xml", "name=\"queue\"", "name=\"queue\" " + attributes);
    }

    public TestCell resource(String type, String attributes) throws IOException {
        String end = "</resources.jms:JMSProvider>";
        return replace("resources.xml", end, "<factories xmi:type='mq:" + type + "' " + attributes + "/>" + end);
    }

    /** Binds the bean to a new activation specification, which has these name=value pairs. Removes the port. */
    public TestCell specification(String... properties) throws IOException {
        String xml = Stream.concat(Stream.of("hostName=127.0.0.1", "queueManager=QM1"), Stream.of(properties))
                .map(pair -> "<resourceProperties name='" + pair.replaceFirst("=", "' value='") + "'/>")
                .collect(Collectors.joining());
        replace("resources.xml", "</xmi:XMI>", "<J2CResourceAdapter name='WebSphere MQ Resource Adapter'>"
                + "<j2cActivationSpec name='claims' jndiName='eis/Claims' destinationJndiName='jms/ClaimsIn'>" + xml
                + "</j2cActivationSpec></J2CResourceAdapter></xmi:XMI>");
        return write(SERVER, "<Server/>")
                .replace(BINDING, PORT_BINDING, "<jca-adapter activation-spec-binding-name='eis/Claims'/>");
    }

    TestCell variables(String scope, String... pairs) throws IOException {
        return write(scope + "variables.xml", Stream.of(pairs)
                .map(pair -> "<entries symbolicName='" + pair.replaceFirst("=", "' value='") + "'/>")
                .collect(Collectors.joining("", "<VariableMap>", "</VariableMap>")));
    }

    /** Gives the bean a descriptor with these activation properties. */
    TestCell ejbJar(String version, String... pairs) throws IOException {
        return write(MODULE + "ejb-jar.xml", """
                <ejb-jar version='%s'><enterprise-beans><message-driven id='M1'><ejb-name>ClaimBean</ejb-name>
                <activation-config>%s</activation-config></message-driven></enterprise-beans></ejb-jar>
                """.formatted(version, Stream.of(pairs).map(TestCell::property).collect(Collectors.joining())));
    }

    static String property(String pair) {
        return "<p><p-name>%s</p-name><p-value>%s</p-value></p>".replace("p", "activation-config-property")
                .formatted((Object[]) pair.split("=", 2));
    }

    public ServerPlan plan() throws UnreadableInputException {
        ServerPlan plan = Planner.of(Cell.read(profile)).get(0);
        AdapterJudge.assertForeseen(plan);
        return plan;
    }

    /** Migrates as a user does who has changed the input, and has therefore removed the earlier description. */
    Run run(Path input, String... options) {
        removeDescriptions(output);
        return runAgain(input, options);
    }

    static void removeDescriptions(Path output) {
        for (File server : Objects.requireNonNullElse(output.toFile().listFiles(), new File[0])) {
            FileUtils.deleteQuietly(new File(server, "backstop.yaml"));
        }
    }

    Run runAgain(Path input, String... options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exit = MigrateProgram.run(
                Stream.concat(Stream.of(input.toString(), output.toString()), Stream.of(options)).toList(),
                new PrintStream(out), new PrintStream(err));
        return new Run(exit, out.toString(), err.toString());
    }

    /** Returns the report. */
    String migrate(String... options) throws IOException {
        Run run = run(profile, options);
        assertThat(run.exit()).as(run.err()).isEqualTo(run.out().contains("cannot start without them") ? 1 : 0);
        new EveryInput(profile, options).check(List.of(), output);
        return written("report.txt");
    }

    /** Returns an output file, without the white space between XML tags. */
    String written(String file) throws IOException {
        return Files.readString(output.resolve("n1.s1").resolve(file)).replaceAll(">\\s+<", "><");
    }

    String descriptor(String file) throws IOException {
        return written("claims.ear/claims-ejb.jar/" + file);
    }
}
