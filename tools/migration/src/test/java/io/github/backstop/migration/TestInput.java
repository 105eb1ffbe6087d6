// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.bcel.generic.ClassGen;
import org.apache.tomcat.jakartaee.ClassConverter;
import org.apache.tomcat.jakartaee.EESpecProfile;
import org.apache.tomcat.jakartaee.EESpecProfiles;
import org.json.JSONObject;

/** Migrates files that a test writes, and reads the result. */
final class TestInput {
    /** The reverse of the conversion, so that test classes look as they were built for WebSphere. */
    private static final EESpecProfile TO_JAVAX = new EESpecProfile() {
        @Override
        public String convert(String text) {
            return EESpecProfiles.JEE8.convert(text.replaceAll("(com[./]ibm[./](\\w+[./]){0,2})jakarta[./]", "$1"));
        }

        @Override
        public String getSource() {
            return "jakarta";
        }

        @Override
        public String getTarget() {
            return "javax";
        }

        @Override
        public Pattern getPattern() {
            return EESpecProfiles.JEE8.getPattern();
        }
    };

    private final Path directory;
    private final Set<Path> written = new HashSet<>();
    private JSONObject server;

    TestInput(Path directory) {
        this.directory = directory;
    }

    /** Takes names in turn with texts or archives. A class is added alone, under its own name. */
    static byte[] zip(Object... entries) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        for (Deque<Object> rest = new ArrayDeque<>(List.of(entries)); !rest.isEmpty();) {
            Object next = rest.pop();
            if (next instanceof Class<?> type) {
                files.put(entry(type), javax(type));
            } else {
                files.put((String) next, bytes(rest.pop()));
            }
        }
        return InputsTest.zip(files);
    }

    static String entry(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }

    static byte[] javax(Class<?> type) throws IOException {
        ByteArrayOutputStream converted = new ByteArrayOutputStream();
        try (InputStream in = type.getResourceAsStream("/" + entry(type))) {
            new ClassConverter().convert(entry(type), in, converted, TO_JAVAX);
        }
        return converted.toByteArray();
    }

    /** Returns the smallest class file that has the text among its constants. */
    static byte[] classNaming(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(0xCAFEBABE);
        out.writeInt(52);
        out.writeShort(6);
        for (String constant : List.of("Any", "java/lang/Object", text)) {
            out.writeByte(1);
            out.writeUTF(constant);
        }
        // two class constants; then flags, this class, its superclass, and no interfaces, members or attributes
        out.write(new byte[] {7, 0, 1, 7, 0, 2, 0, 0, 0, 4, 0, 5, 0, 0, 0, 0, 0, 0, 0, 0});
        return bytes.toByteArray();
    }

    /** Returns a class whose code could load these strings. */
    static byte[] classWithStrings(String... texts) {
        ClassGen type = new ClassGen("a.Any", "java.lang.Object", "Any.java", 0, new String[0]);
        Stream.of(texts).forEach(type.getConstantPool()::addString);
        return type.getJavaClass().getBytes();
    }

    private static byte[] bytes(Object contents) {
        return contents instanceof byte[] bytes ? bytes : contents.toString().getBytes(StandardCharsets.UTF_8);
    }

    Path write(String name, Object contents) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        written.add(directory.resolve(name));
        return Files.write(directory.resolve(name), bytes(contents));
    }

    TestCell.Run run(Object input, Object... options) {
        TestCell.removeDescriptions(directory.resolve("out"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exit = MigrateProgram.run(Stream.concat(Stream.of(input, directory.resolve("out")), Stream.of(options))
                .map(Object::toString).toList(), new PrintStream(out), new PrintStream(err));
        return new TestCell.Run(exit, out.toString(), err.toString());
    }

    /** Returns the report, and checks what must hold for every input. */
    String migrate(Object input, Object... options) throws IOException {
        String report = migrateOnce(input, options);
        new EveryInput(input, options).check(List.copyOf(written), directory.resolve("out"));
        return report;
    }

    /** Returns the report. It is for inputs that only repeat one element thousands of times. */
    String migrateOnce(Object input, Object... options) throws IOException {
        TestCell.Run run = run(input, Stream.concat(Stream.of(options), Stream.of("--json")).toArray());
        assertThat(run.exit()).as(run.err()).isEqualTo(run.out().contains("\"CANNOT_START\"") ? 1 : 0);
        server = new JSONObject(run.out()).getJSONArray("servers").getJSONObject(0);
        return written("report.txt");
    }

    Path output(String file) {
        return Path.of(server.getString("directory"), file);
    }

    /** Returns an output file, without the white space between XML tags. */
    String written(String file) throws IOException {
        return Files.readString(output(file)).replaceAll(">\\s+<", "><");
    }

    /** Returns an entry of a converted application, through any nested archives; empty if it is missing. */
    String converted(String application, String... entries) throws IOException {
        byte[] bytes = Files.readAllBytes(output("apps/" + application));
        for (String entry : entries) {
            try (FileSystem zip = FileSystems.newFileSystem(write("nested.zip", bytes))) {
                bytes = Files.exists(zip.getPath(entry)) ? Files.readAllBytes(zip.getPath(entry)) : new byte[0];
            }
        }
        return new String(bytes, StandardCharsets.ISO_8859_1).replaceAll(">\\s+<", "><");
    }

    /** Returns the findings of the JSON, one on each line. The report shortens some. */
    String findings() {
        StringBuilder lines = new StringBuilder();
        for (Object one : server.getJSONArray("findings")) {
            JSONObject finding = (JSONObject) one;
            lines.append("%s %s:%s: %s".formatted(finding.get("id"), finding.get("file"), finding.get("line"),
                    finding.get("text"))).append('\n');
        }
        return lines.toString();
    }

    /** Returns the result of each verdict, in the order Payara, WildFly, Liberty. */
    String results() {
        List<String> results = new ArrayList<>();
        server.getJSONArray("verdicts").forEach(verdict -> results.add(((JSONObject) verdict).getString("result")));
        return String.join(" ", results);
    }

    /** Returns the servers that the verdicts say the application runs on. */
    List<String> runsOn() {
        List<String> servers = new ArrayList<>();
        for (Object verdict : server.getJSONArray("verdicts")) {
            if (((JSONObject) verdict).getBoolean("runs")) {
                servers.add(((JSONObject) verdict).getString("server"));
            }
        }
        return servers;
    }
}
