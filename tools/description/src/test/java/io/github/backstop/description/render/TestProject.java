// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.render;

import io.github.backstop.description.file.DescriptionFile;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.resolve.Installations;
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
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine;

/** A team's directory: its description and its archives, and what {@code render} makes of them. */
final class TestProject {
    static final String CONNECTION = """
            format: 1
            queueManagers:
              QM1:
                connectionNameList: localhost(1414)
                channel: APP.SVRCONN
                userName: app
                password: ${MQ_PASSWORD}
            factories:
              jms/cf:
                queueManager: QM1
            """;

    record Run(int exit, String out, String err) { }

    final Path directory;

    TestProject(Path directory) {
        this.directory = directory;
    }

    /** Takes names in turn with texts or archives. A class is added alone, under its own name. */
    static byte[] zip(Object... entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (int i = 0; i < entries.length; i++) {
                if (entries[i] instanceof Class<?> type) {
                    String name = type.getName().replace('.', '/') + ".class";
                    zip.putNextEntry(new ZipEntry(name));
                    try (InputStream in = type.getResourceAsStream("/" + name)) {
                        in.transferTo(zip);
                    }
                } else {
                    zip.putNextEntry(new ZipEntry((String) entries[i]));
                    zip.write(bytes(entries[++i]));
                }
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] bytes(Object contents) {
        return contents instanceof byte[] bytes ? bytes : contents.toString().getBytes(StandardCharsets.UTF_8);
    }

    Path write(String name, Object contents) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.write(directory.resolve(name), bytes(contents));
    }

    Installation plan(String description) throws IOException {
        return Installations.of(DescriptionFile.read(write("backstop.yaml", description)));
    }

    Run render(String description, String... options) throws IOException {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String[] arguments = Stream.concat(Stream.of("--file", write("backstop.yaml", description).toString(),
                directory.resolve("out").toString()), Stream.of(options)).toArray(String[]::new);
        int exit = new CommandLine(new RenderCommand()).setOut(new PrintWriter(out)).setErr(new PrintWriter(err))
                .execute(arguments);
        return new Run(exit, out.toString(), err.toString());
    }

    /** Returns an output file, or an entry through any nested archives, without the white space between XML tags. */
    String written(String file, String... entries) throws IOException {
        byte[] bytes = Files.readAllBytes(directory.resolve("out").resolve(file));
        for (String entry : entries) {
            try (FileSystem zip = FileSystems.newFileSystem(write("nested.zip", bytes))) {
                bytes = Files.readAllBytes(zip.getPath(entry));
            }
        }
        return new String(bytes, StandardCharsets.UTF_8).replaceAll(">\\s+<", "><");
    }
}
