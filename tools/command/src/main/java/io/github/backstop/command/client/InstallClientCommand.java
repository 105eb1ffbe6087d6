// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.client;

import io.github.backstop.formats.text.ControlCharacters;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.json.JSONArray;
import org.json.JSONObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code backstop install-client} command. It uses none of IBM's classes. */
@Command(name = "install-client", mixinStandardHelpOptions = true,
        description = "Put your copy of IBM's MQ client into the archives, in place of the one they have.")
public final class InstallClientCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(arity = "1..2", paramLabel = "JAR",
            description = "com.ibm.mq.jakarta.client.jar, or com.ibm.mq.allclient.jar for the javax edition, or both.")
    private List<Path> files;

    @Option(names = "--into", paramLabel = "ARCHIVE", description = "Change only this RAR, or this EAR that contains "
            + "it. May be repeated. Default: this distribution's archives in deploy and maven, and its lib.")
    private List<Path> archives = new ArrayList<>();

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    private final Map<Client, ClientJar> jars = new EnumMap<>(Client.class);
    private final Map<Path, ClientJar> changed = new LinkedHashMap<>();
    private final Map<Path, Client> unchanged = new LinkedHashMap<>();

    @Override
    public Integer call() {
        try (Replacements replacements = new Replacements()) {
            for (Path file : files) {
                ClientJar jar = ClientJar.read(file);
                if (jars.put(jar.client(), jar) != null) {
                    throw new ParameterException(spec.commandLine(), "both jars are " + jar.client().artifact());
                }
            }
            if (archives.isEmpty()) {
                prepareDistribution(replacements);
            } else {
                prepareNamed(replacements);
            }
            for (ClientJar jar : jars.values()) {
                if (!changed.containsValue(jar)) {
                    throw new IOException("no archive needs " + jar.file()
                            + (archives.isEmpty() ? ". It is for the javax edition; " + Extras.UNPACK : ""));
                }
            }
            replacements.apply();
        } catch (IOException e) {
            String error = ControlCharacters.mask("cannot install the client: "
                    + (e instanceof FileSystemException ? e : e.getMessage()));
            spec.commandLine().getErr().println(error);
            if (json) {
                spec.commandLine().getOut().println(new JSONObject().put("error", error));
            }
            return 1;
        }
        report(spec.commandLine().getOut());
        return 0;
    }

    private void prepareNamed(Replacements replacements) throws IOException {
        for (Path archive : archives) {
            if (!Files.isRegularFile(archive)) {
                throw new IOException("there is no file " + archive
                        + (Extras.has(archive) ? "; " + Extras.UNPACK : ""));
            }
            prepare(archive, replacements);
            if (unchanged.containsKey(archive)) {
                throw new IOException(archive + " needs " + unchanged.get(archive).artifact() + ".jar");
            }
        }
    }

    private void prepareDistribution(Replacements replacements) throws IOException {
        Distribution distribution = Distribution.own().orElseThrow(() ->
                new IOException("this command is not part of a distribution; name the archives with --into"));
        for (Path archive : distribution.adapters()) {
            prepare(archive, replacements);
        }
        ClientJar jar = jars.get(Client.JAKARTA);
        if (jar == null) {
            unchanged.put(distribution.lib(), Client.JAKARTA);
            return;
        }
        Path target = distribution.lib().resolve(jar.name());
        try (OutputStream out = Files.newOutputStream(replacements.draftOf(target))) {
            Files.copy(jar.file(), out);
        }
        distribution.clients().stream().filter(old -> !old.equals(target)).forEach(replacements::delete);
        changed.put(distribution.lib(), jar);
    }

    private void prepare(Path archive, Replacements replacements) throws IOException {
        Client needed = AdapterArchive.needs(archive).orElseThrow(() -> new IOException(
                archive + " is neither Backstop's own RAR nor an EAR that contains it"));
        ClientJar jar = jars.get(needed);
        if (jar == null) {
            unchanged.put(archive, needed);
            return;
        }
        try {
            AdapterArchive.copy(archive, replacements.draftOf(archive), Optional.of(jar));
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(archive + " cannot be rewritten: " + e, e);
        }
        changed.put(archive, jar);
    }

    private void report(PrintWriter out) {
        if (json) {
            JSONObject result = new JSONObject().put("changed", new JSONArray()).put("unchanged", new JSONArray());
            changed.forEach((file, jar) -> result.append("changed", new JSONObject().put("file", file.toString())
                    .put("client", jar.client().artifact()).put("version", jar.version())));
            unchanged.forEach((file, client) -> result.append("unchanged",
                    new JSONObject().put("file", file.toString()).put("client", client.artifact())));
            out.println(result);
        } else {
            changed.forEach((file, jar) -> out.println(file + " now has " + jar.name()));
            unchanged.forEach((file, client) -> out.println(file + " is unchanged: it takes " + client.artifact()));
            out.println("Servers keep their own copies of the changed archives. Replace those as for an upgrade: "
                    + "see docs/reference/upgrading.md.");
        }
    }
}
