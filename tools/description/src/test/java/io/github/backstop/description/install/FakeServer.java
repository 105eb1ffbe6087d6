// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.Interruption;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerDriver;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Id;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A server that changes one property at a time, and that can refuse or be killed at any step. */
final class FakeServer implements ServerDriver, PortConsole {
    /** The content of an archive that cannot be deployed. */
    static final String BROKEN = "broken";
    /** The same, but the server then refuses every archive until it restarts. */
    static final String STICKY = "sticky";
    /** The content of an archive with which no application loads, although the server reports no error. */
    static final String UNLOADABLE = "unloadable";
    /** A value that a port does not accept. */
    static final String INVALID = "invalid";
    /** Begins the content of an archive that has no bean for the port whose name follows. */
    static final String WITHOUT = "without ";
    static final String APPLICATION = "application";

    /** As {@code kill -9}: nothing catches it. */
    static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    final Map<Id, Map<String, String>> objects = new LinkedHashMap<>();
    final Map<Id, String> contents = new HashMap<>();
    final Map<String, String> variables = new HashMap<>();
    /** The settings of each port that runs. */
    final Map<String, Map<String, String>> inForce = new TreeMap<>();
    final Set<String> known = new TreeSet<>();
    final Set<String> interrupted = new TreeSet<>();
    boolean running = true;
    boolean outage;
    /** For how many further looks an interrupted port stays missing. */
    int lag;
    int steps;
    int killAt = -1;
    int refuseAt = -1;
    Runnable atEachStep = () -> { };

    private final Path directory;
    private boolean stuck;

    FakeServer(Path directory) {
        this.directory = directory;
    }

    /** Returns what it has, with the content of an archive as a property. */
    Map<Id, Map<String, String>> state() {
        Map<Id, Map<String, String>> state = new HashMap<>();
        objects.forEach((id, properties) -> state.put(id, new TreeMap<>(properties)));
        contents.forEach((id, content) -> state.get(id).put("content", content));
        return state;
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public URI console() {
        return URI.create("http://localhost/backstop/");
    }

    @Override
    public List<ServerObject> read(List<ServerObject> wanted) throws IOException {
        List<ServerObject> found = new ArrayList<>();
        for (Id id : objects.keySet()) {
            Path deployed = directory.resolve("deployed").resolve(id.name());
            if (contents.containsKey(id)) {
                Files.writeString(Files.createDirectories(deployed.getParent()).resolve(id.name()), contents.get(id));
            }
            found.add(ServerObject.of(id.kind(), id.name(), objects.get(id))
                    .withFiles(contents.containsKey(id) ? List.of(deployed) : List.of()));
        }
        return found;
    }

    @Override
    public Interruption interruption(Change change) {
        return switch (change.object().kind()) {
            case PORT -> change.isAddition() || change.isRemoval() ? Interruption.NOTHING : Interruption.PORT;
            case APPLICATION -> change.isAddition() ? Interruption.NOTHING : Interruption.APPLICATION;
            default -> Interruption.RESTART;
        };
    }

    @Override
    public void apply(Work work) throws IOException, RefusedException {
        if (work.restart()) {
            step();
            running = false;
            stuck = false;
            stop(port -> true);
        }
        for (String name : work.changedVariables()) {
            step();
            variables.put(name, work.variables().get(name));
        }
        for (Change change : work.changes()) {
            make(change);
        }
        if (work.restart()) {
            step();
            running = true;
            startPorts();
        }
    }

    private void make(Change change) throws IOException, RefusedException {
        ServerObject object = change.object();
        Id id = object.id();
        step();
        if (change.isRemoval() || (change.filesChanged() && id.kind() == Kind.APPLICATION)) {
            objects.remove(id);
            contents.remove(id);
            stop(port -> id.name().equals(port.get(APPLICATION)));
        }
        if (change.isRemoval()) {
            return;
        }
        if (change.filesChanged()) {
            step();
            String content = Files.readString(object.files().get(0));
            stuck |= content.equals(STICKY);
            if (stuck || content.equals(BROKEN)) {
                throw new RefusedException(id.name() + " cannot be deployed");
            }
            contents.put(id, content);
        }
        Map<String, String> properties = objects.computeIfAbsent(id, absent -> new TreeMap<>());
        for (String name : change.properties()) {
            step();
            properties.compute(name, (same, old) -> object.properties().get(name));
        }
        if (running && id.kind() == Kind.APPLICATION) {
            startPorts();
        }
    }

    void startPorts() {
        if (contents.containsValue(UNLOADABLE)) {
            return;
        }
        objects.forEach((id, port) -> {
            if (id.kind() == Kind.PORT && objects.containsKey(new Id(Kind.APPLICATION, port.get(APPLICATION)))
                    && !contents.containsValue(WITHOUT + id.name())) {
                inForce.putIfAbsent(id.name(), new TreeMap<>(port));
                known.add(id.name());
            }
        });
    }

    private void stop(Predicate<Map<String, String>> ports) {
        List<String> names = inForce.keySet().stream().filter(name -> ports.test(inForce.get(name))).toList();
        interrupted.addAll(names);
        names.forEach(inForce::remove);
    }

    @Override
    public Map<String, PortState> ports() throws IOException {
        killPoint();
        if (!running) {
            throw new IOException("no answer");
        }
        Map<String, PortState> states = new TreeMap<>();
        known.forEach(name -> states.put(name, new PortState(Health.MISSING, "Missing")));
        inForce.forEach((name, settings) -> states.put(name, settings.containsValue(INVALID)
                ? new PortState(Health.REFUSED, "Refused") : outage ? new PortState(Health.UNSETTLED, "Recovering")
                : new PortState(Health.GOOD, "Started")));
        if (!interrupted.isEmpty() && lag > 0) {
            lag--;
            interrupted.forEach(name -> states.put(name, new PortState(Health.MISSING, "Missing")));
        }
        return states;
    }

    @Override
    public Optional<Subscription> subscription(String port) {
        return Optional.ofNullable(inForce.get(port).get("subscriptionName"))
                .map(name -> Subscription.of("", name, UnaryOperator.identity()));
    }

    @Override
    public void apply(String port) throws RefusedException {
        step();
        Map<String, String> saved = objects.get(new Id(Kind.PORT, port));
        if (saved.containsValue(INVALID)) {
            throw new RefusedException(port + " does not accept its settings");
        }
        interrupted.add(port);
        inForce.put(port, new TreeMap<>(saved));
    }

    @Override
    public void retire(String port) {
        known.remove(port);
    }

    private void step() throws RefusedException {
        killPoint();
        if (refuseAt >= 0 && steps > refuseAt) {
            refuseAt = -1;
            throw new RefusedException("the server refuses step " + steps);
        }
    }

    private void killPoint() {
        atEachStep.run();
        if (steps++ == killAt) {
            throw new Killed();
        }
    }
}
