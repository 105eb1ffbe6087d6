// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.application.FileText;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.archive.Application;
import io.github.backstop.description.archive.ApplicationReader;
import io.github.backstop.description.archive.Archive;
import io.github.backstop.description.archive.ArchiveReader;
import io.github.backstop.description.archive.FileFailure;
import io.github.backstop.description.archive.ServerBindings;
import io.github.backstop.description.archive.UnreadableInputException;
import io.github.backstop.description.archive.XmlElement;
import io.github.backstop.description.archive.XmlFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Recognises the kind of an input that is not a cell, and reads it. */
final class Inputs {
    private static final int SNIFFED_BYTES = 1 << 20;
    private static final String EXPORT = "Export the cell that it configured, and pass the archive: run "
            + "backupConfig.sh cell.zip -nostop in the bin directory of the server's or the deployment manager's "
            + "profile";

    private Inputs() { }

    /** Returns nothing for what may be a cell: another directory, or a zip archive. */
    static Optional<Cell> read(Path input, List<Path> archives) throws UnreadableInputException {
        if (Files.isDirectory(input)) {
            Path file = input.resolve("server.xml");
            return Files.isRegularFile(file) && XmlFile.read(input, file).name().equals("server")
                    ? read(file, archives) : Optional.empty();
        } else if (!Files.isRegularFile(input)) {
            return Optional.empty();
        }
        String name = input.getFileName().toString().toLowerCase(Locale.ROOT);
        String start = start(input);
        if (name.matches(".*\\.[ejw]ar") && !isCell(input)) {
            return Optional.of(new ArchiveAlone(input).read(applications(
                    Stream.concat(Stream.of(input), archives.stream()).toList(), Origin.Type.ARCHIVE, Set.of())));
        } else if (start.startsWith("PK") || name.matches(".*\\.(car|zip)")) {
            return Optional.empty();
        } else if (start.isBlank()) {
            throw new UnreadableInputException(input + ": the file is empty");
        } else if (name.endsWith(".xml") || start.matches("(?s)[^\\w#<]*<.*")) {
            return Optional.of(xml(input, archives));
        } else if (name.endsWith(".cli") || (start.contains("/subsystem=resource-adapters")
                && !start.startsWith("#!"))) {
            return Optional.of(wildFly(input, CliScript.read(input), archives));
        } else if (name.matches(".*\\.(py|jy|jacl)") || Pattern.compile("Admin(Config|Task|App|JMS)\\b").matcher(start)
                .find()) {
            throw new UnreadableInputException(input + ": is a wsadmin script, which is never run. " + EXPORT);
        } else if (name.equals(".bindings") || start.contains("/RefAddr/")) {
            throw new UnreadableInputException(input + ": is the JNDI file of a stand-alone JMS client, and configures "
                    + "no server. Pass the application's archive, a cell, or a Liberty or WildFly configuration");
        } else if (name.matches(".*\\.prop(s|erties)") || start.contains("ResourceType=")) {
            throw new UnreadableInputException(input + ": is a properties file, which has only a part of a cell. "
                    + EXPORT);
        }
        throw new UnreadableInputException(input + ": neither a directory nor a readable .car or .zip archive, an "
                + "application archive, or a Liberty or WildFly configuration");
    }

    /** The name of a cell's archive never mattered, so one that is called .jar is still a cell. */
    private static boolean isCell(Path archive) {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            return zip.stream()
                    .anyMatch(entry -> entry.getName().matches("(.*/)?nodes/[^/]+/servers/[^/]+/server\\.xml"));
        } catch (IOException | IllegalArgumentException e) {
            return false; // the archive's reader names the damage
        }
    }

    /** Serves only to tell the kinds of input apart. Each kind's reader decodes the file anew. */
    private static String start(Path file) throws UnreadableInputException {
        try (InputStream in = Files.newInputStream(file)) {
            return FileText.of(file.toString(), in.readNBytes(SNIFFED_BYTES));
        } catch (IOException e) {
            throw new UnreadableInputException(file + ": cannot be read: " + FileFailure.text(e));
        }
    }

    private static Cell xml(Path file, List<Path> archives) throws UnreadableInputException {
        XmlElement root = XmlFile.read(file.toAbsolutePath().getParent(), file.toAbsolutePath());
        if (root.name().matches("subsystem|resource-adapters?") || root.descendants("subsystem").findAny()
                .isPresent()) {
            return wildFly(file, WildFlyXml.read(root), archives);
        } else if (root.name().equals("server")) {
            LibertyConfig config = new LibertyConfig(file);
            LibertyDeployments deployments = new LibertyDeployments(config, archives);
            return new LibertyReader(file, config, deployments)
                    .read(applications(archives, Origin.Type.LIBERTY, config.places.propertyNames(), deployments::of));
        } else if (root.name().equals("domain") && root.children("configs").findAny().isPresent()) {
            throw new UnreadableInputException(root.source(), "Payara's and GlassFish's domain.xml is not read. Pass "
                    + "the application's archive, or keep the domain and switch its adapter as "
                    + "docs/reference/existing-applications.md describes");
        }
        throw new UnreadableInputException(root.source(), "the root element " + root.name() + " is neither Liberty's "
                + "nor WildFly's. For a file of a WebSphere cell, pass the profile's directory");
    }

    private static Cell wildFly(Path file, WildFlyModel model, List<Path> archives) throws UnreadableInputException {
        return new WildFlyReader(file, model).read(applications(archives, Origin.Type.WILDFLY, model.propertyNames()));
    }

    private static List<Application> applications(List<Path> archives, Origin.Type origin, Set<String> names)
            throws UnreadableInputException {
        return applications(archives, origin, names, any -> new ServerBindings());
    }

    private static List<Application> applications(List<Path> archives, Origin.Type origin, Set<String> names,
            Function<Path, ServerBindings> bindings) throws UnreadableInputException {
        Map<String, Application> applications = new TreeMap<>();
        for (Path file : archives) {
            if (!Files.isRegularFile(file)) {
                throw new UnreadableInputException(file + ": there is no such file");
            }
            Archive archive = new Archive(file, "");
            ApplicationReader reader = new ApplicationReader(archive.fileName());
            reader.useArchive(archive, ArchiveReader.read(file, file, archive.module(), names, origin));
            reader.useBindings(bindings.apply(file));
            if (applications.put(archive.fileName(), reader.read(origin)) != null) {
                throw new UnreadableInputException(file + ": another archive was already given for "
                        + archive.fileName());
            }
        }
        return List.copyOf(applications.values());
    }
}
