// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.Interruption;
import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerDriver;
import io.github.backstop.description.server.ServerLocation;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.VariablesFile;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Changes an Open Liberty by replacing its files, which a running server notices. It creates a missing server. */
public final class LibertyDriver implements ServerDriver {
    private static final String UPDATED = "CWWKG001[78]I";

    private final ServerLocation location;
    private final Path directory;
    private final LibertyProgram program;
    private final JvmOptions jvmOptions;
    /** Whether a running server notices a changed file. */
    private final boolean takesChanges;

    public LibertyDriver(ServerLocation location) throws IOException, RefusedException {
        this.location = location;
        directory = location.directory().map(path -> path.toAbsolutePath().normalize())
                .filter(path -> path.getParent() != null && path.getParent().endsWith("servers")).orElseThrow(() ->
                        new RefusedException("Name the server's directory, such as wlp/usr/servers/production."));
        if (!location.startOptions().isEmpty()) {
            throw new RefusedException("Liberty takes no start options from install. Put them into its jvm.options.");
        }
        if (Files.exists(directory) && !Files.getOwner(directory).getName().equals(System.getProperty("user.name"))) {
            throw new RefusedException("Run install as " + Files.getOwner(directory).getName() + ", who owns "
                    + directory + ".");
        }
        program = new LibertyProgram(directory, location.environment());
        jvmOptions = new JvmOptions(program.installation(), directory);
        LibertyConfiguration configuration = configuration();
        takesChanges = Stream.of("config", "applicationMonitor")
                .allMatch(element -> configuration.setting(element, "updateTrigger", "polled").equals("polled"));
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public boolean isRunning() throws IOException, InterruptedException {
        return program.isRunning();
    }

    @Override
    public URI console() throws IOException, RefusedException {
        LibertyConfiguration configuration = configuration();
        List<Element> endpoint = new FoundObjects(configuration).withId("httpEndpoint", "defaultHttpEndpoint");
        BiFunction<String, String, String> attribute = (name, otherwise) ->
                LibertyConfiguration.last(endpoint, name).map(configuration::resolve).orElse(otherwise);
        String host = attribute.apply("host", "*");
        boolean secure = attribute.apply("httpPort", "").equals("-1");
        try {
            String port = secure ? attribute.apply("httpsPort", "9443") : attribute.apply("httpPort", "9080");
            return new URI(secure ? "https" : "http", null, host.equals("*") ? "localhost" : host,
                    Integer.parseInt(port), "/backstop/", null, null);
        } catch (URISyntaxException | NumberFormatException unknown) {
            throw new RefusedException("install cannot tell the address of Liberty's httpEndpoint; use --url.");
        }
    }

    @Override
    public List<ServerObject> read(List<ServerObject> known) throws IOException, RefusedException {
        List<ServerObject> found = new FoundObjects(configuration())
                .objects(known.stream().map(ServerObject::id).collect(Collectors.toSet()));
        found.addAll(jvmOptions.read(known));
        return found;
    }

    @Override
    public Interruption interruption(Change change) {
        ServerObject object = change.object();
        if (!takesChanges || hidesASharedArchive(change)) {
            return Interruption.RESTART;
        }
        return switch (object.kind()) {
            case SETTING -> object.name().equals("executor")
                    || (change.isAddition() && LibertyElements.isSetting(object, LibertyElements.JNDI_STRING))
                    ? Interruption.NOTHING : Interruption.RESTART;
            case ADAPTER, DRIVER, CONSOLE -> Interruption.RESTART;
            case FACTORY, DESTINATION -> change.isAddition() ? Interruption.NOTHING : Interruption.RESTART;
            // Its jar may be one that another data source has open.
            case DATA_SOURCE -> Interruption.RESTART;
            case PORT, APPLICATION -> change.isAddition() ? Interruption.NOTHING : Interruption.APPLICATION;
            case ACTIVATION -> change.isAddition() ? Interruption.NOTHING
                    : change.isRemoval() ? Interruption.APPLICATION : Interruption.ALL_PORTS;
        };
    }

    /** The new build goes into the server's own directory, and a running Liberty watches the file that it has. */
    private boolean hidesASharedArchive(Change change) {
        return change.filesChanged() && !change.properties().contains(LibertyElements.LOCATION)
                && change.before().stream().flatMap(object -> object.files().stream())
                        .anyMatch(file -> !file.startsWith(directory));
    }

    @Override
    public void validate(Work work) throws IOException, RefusedException {
        VariablesFile.check(directory.resolve("server.env"), work.variables().keySet());
        LibertyConfiguration configuration = edited(new Archives(configuration()).withOwnPlaces(work).changes());
        OperatorLogin.add(configuration, work);
        configuration.changedFiles();
    }

    @Override
    public void apply(Work work) throws IOException, InterruptedException, RefusedException {
        Work placed = new Archives(configuration()).withOwnPlaces(work);
        if (work.restart()) {
            applyAndRestart(placed);
        } else {
            applyWhileRunning(placed);
        }
    }

    private void applyAndRestart(Work work) throws IOException, InterruptedException, RefusedException {
        Path serverXml = directory.resolve("server.xml");
        if (Files.exists(serverXml)) {
            location.progress().accept("Stopping Liberty");
            program.stop();
        } else {
            PrivateFiles.write(serverXml, """
                    <!-- Backstop's objects are in configDropins/defaults/backstop.xml. -->
                    <server>
                    </server>
                    """);
        }
        if (!work.changedVariables().isEmpty()) {
            Path file = directory.resolve("server.env");
            // Liberty takes a value literally, with any quotes, unless this comment makes it run the file as a script.
            VariablesFile.store(file, work.variables(), LibertyConfiguration.lines(file).stream()
                    .anyMatch(line -> line.matches("(?i)#\\s*enable_variable_expansion\\s*")));
        }
        for (Change change : work.changes()) {
            if (JvmOptions.has(change.object())) {
                jvmOptions.make(change);
            }
        }
        copyFiles(work.changes());
        LibertyConfiguration configuration = edited(work.changes());
        OperatorLogin.add(configuration, work);
        save(configuration);
        // Liberty caches its configuration there, with the values of all variables.
        Files.setPosixFilePermissions(Files.createDirectories(configuration.path("${server.output.dir}/workarea")),
                PosixFilePermissions.fromString("rwx------"));
        location.progress().accept("Starting Liberty");
        MessagesLog log = new MessagesLog(configuration, work.objects(), program::isRunning);
        program.start(work.variables().keySet());
        log.await(MessagesLog.READY, applications(work.objects()), Set.of());
    }

    /** An object is there before the application that needs it, and goes only after the one that had needed it. */
    private void applyWhileRunning(Work work) throws IOException, InterruptedException, RefusedException {
        Set<String> all = applications(work.objects());
        List<Change> additions = work.changes().stream().filter(Change::isAddition).toList();
        List<Change> releases = work.changes().stream().filter(change -> !change.isAddition() && change.filesChanged()
                && !change.properties().contains(LibertyElements.LOCATION)).toList();
        Set<String> released = applications(releases.stream().map(Change::object).toList());
        // An application that cannot start now, as on a way back, gets its other archive first.
        Set<String> others = new HashSet<>(all);
        others.removeAll(released);

        copyFiles(work.changes().stream().filter(change -> !releases.contains(change)).toList());
        update(work, work.changes().stream().filter(change -> change.isRemoval()
                && change.object().kind() == Kind.APPLICATION).toList(), Set.of(), Set.of());
        update(work, work.changes().stream().filter(change -> !change.isRemoval()).toList(),
                applications(additions.stream().map(Change::object).toList()), others);
        if (!releases.isEmpty()) {
            location.progress().accept("Deploying " + String.join(", ", released));
            MessagesLog log = runningLog(configuration(), work);
            copyFiles(releases);
            log.await("", released, others);
        }
        update(work, work.changes().stream().filter(Change::isRemoval).toList(), Set.of(), all);
    }

    private void update(Work work, List<Change> changes, Set<String> starting, Set<String> others)
            throws IOException, InterruptedException, RefusedException {
        LibertyConfiguration configuration = edited(changes);
        if (!configuration.changedFiles().isEmpty()) {
            location.progress().accept("Updating Liberty's configuration");
            MessagesLog log = runningLog(configuration, work);
            save(configuration);
            log.await(UPDATED, starting, others);
        }
    }

    private MessagesLog runningLog(LibertyConfiguration configuration, Work work) throws IOException, RefusedException {
        MessagesLog log = new MessagesLog(configuration, work.objects(), program::isRunning);
        if (!log.exists()) {
            throw new RefusedException("install needs Liberty's log, and has not found it in " + log.file() + ".");
        }
        return log;
    }

    private void copyFiles(List<Change> changes) throws IOException, RefusedException {
        new Archives(configuration()).copy(changes);
    }

    private Set<String> applications(List<ServerObject> objects) throws IOException, RefusedException {
        FoundObjects found = new FoundObjects(configuration());
        return objects.stream().filter(object -> object.kind() == Kind.APPLICATION || object.kind() == Kind.CONSOLE)
                .filter(object -> !LibertyConfiguration.last(found.elements(object.id()), "autoStart").orElse("")
                        .equals("false"))
                .map(found::applicationName).collect(Collectors.toCollection(TreeSet::new));
    }

    private LibertyConfiguration edited(List<Change> changes) throws IOException, RefusedException {
        LibertyConfiguration configuration = configuration();
        ConfigurationEdit edit = new ConfigurationEdit(configuration);
        for (Change change : changes) {
            edit.make(change);
        }
        return configuration;
    }

    private static void save(LibertyConfiguration configuration) throws IOException, RefusedException {
        for (ConfigFile file : configuration.changedFiles()) {
            file.save();
        }
    }

    private LibertyConfiguration configuration() throws IOException, RefusedException {
        return new LibertyConfiguration(program.installation(), directory, location.environment());
    }
}
