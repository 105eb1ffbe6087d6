// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.scaling;

import io.github.backstop.description.render.RenderCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine;

/** Runs {@code backstop render} on a file in which each port has its own factory, queue, secret, bean and reference. */
final class PortRendering {

    private PortRendering() {
    }

    /** Returns how long the command took. It runs in this JVM, whose start would flatter the ratio. */
    static long nanos(int ports, Path scratch) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(scratch.resolve("a.jar"), Map.of("create", "true"))) {
            Files.writeString(Files.createDirectory(jar.getPath("META-INF")).resolve("ejb-jar.xml"), descriptor(ports));
        }
        Path file = Files.writeString(scratch.resolve("backstop.yaml"), description(ports));
        StringWriter output = new StringWriter();
        long start = System.nanoTime();
        new CommandLine(new RenderCommand()).setOut(new PrintWriter(output)).setErr(new PrintWriter(output))
                .execute("--file", file.toString(), scratch.resolve("out").toString());
        long nanos = System.nanoTime() - start;
        if (!output.toString().contains(ports + " listener ports, written")) {
            throw new IllegalStateException("not all " + ports + " ports were rendered: " + output);
        }
        return nanos;
    }

    private static String description(int ports) {
        return "format: 1\nfactories:\n"
                + each(ports, "  jms/F#: {hostName: localhost, channel: C, userName: u#, password: '${P#}'}\n")
                + "destinations:\n" + each(ports, "  jms/Q#: {baseQueueName: Q#}\n")
                + "ports:\n" + each(ports, "  P#: {connectionFactoryLookup: jms/F#, destinationLookup: jms/Q#}\n")
                + "applications:\n  a.jar:\n    archive: a.jar\n    modules:\n      a.jar:\n        beans:\n"
                + each(ports, "          B#: {port: P#, references: {jms/Out: jms/F#}}\n");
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
