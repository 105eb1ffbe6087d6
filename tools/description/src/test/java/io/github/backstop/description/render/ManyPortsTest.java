// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.render;

import static io.github.backstop.description.render.TestProject.zip;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.github.backstop.description.render.TestProject.Run;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the work of {@code render} as the bytes that it allocates, which no other process can change. */
@Tag("slow")
class ManyPortsTest {
    @TempDir
    private Path directory;

    @Test
    void tenTimesThePortsTakeAtMostTwelveTimesTheWork() throws IOException {
        work(100); // loads the classes

        long small = work(100);

        assertThat(work(1000)).isLessThan(12 * small);
    }

    /** Each port has its own factory, queue, secret, bean and reference. */
    private long work(int ports) throws IOException {
        TestProject project = new TestProject(Files.createTempDirectory(directory, "project"));
        project.write("a.jar", zip("META-INF/ejb-jar.xml", descriptor(ports)));
        String description = "format: 1\nfactories:\n"
                + each(ports, "  jms/F#: {hostName: localhost, channel: C, userName: u#, password: '${P#}'}\n")
                + "destinations:\n" + each(ports, "  jms/Q#: {baseQueueName: Q#}\n")
                + "ports:\n" + each(ports, "  P#: {connectionFactoryLookup: jms/F#, destinationLookup: jms/Q#}\n")
                + "applications:\n  a.jar:\n    archive: a.jar\n    modules:\n      a.jar:\n        beans:\n"
                + each(ports, "          B#: {port: P#, references: {jms/Out: jms/F#}}\n");
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long before = threads.getCurrentThreadAllocatedBytes();

        Run run = project.render(description);

        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(run.out()).as(run.err()).contains(ports + " listener ports", "runs on Payara, WildFly, Liberty");
        return bytes;
    }

    private static String descriptor(int ports) {
        return "<ejb-jar version='3.0'><enterprise-beans>" + each(ports, """
                <message-driven><ejb-name>B#</ejb-name><resource-ref><res-ref-name>jms/Out</res-ref-name>
                <res-type>javax.jms.ConnectionFactory</res-type></resource-ref></message-driven>""")
                + "</enterprise-beans></ejb-jar>";
    }

    private static String each(int ports, String template) {
        return IntStream.range(0, ports).mapToObj(i -> template.replace("#", Integer.toString(i)))
                .collect(Collectors.joining());
    }
}
