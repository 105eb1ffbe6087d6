// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.Interruption;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerDriver;
import io.github.backstop.description.server.ServerLocation;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Reads a single Payara Server from its files, and changes it with asadmin. */
public final class PayaraDriver implements ServerDriver {
    /** A port reads these only when its bean is activated. */
    private static final Set<String> BINDING = Set.of(ServerObject.PORT_NAME, "connectionFactoryLookup",
            "destinationLookup", "queueName", "topicName");

    private final Domain domain;
    private final Consumer<String> progress;

    public PayaraDriver(ServerLocation location) throws IOException, RefusedException {
        domain = Domain.find(location);
        progress = location.progress();
    }

    @Override
    public Path directory() {
        return domain.directory();
    }

    @Override
    public boolean isRunning() throws IOException, InterruptedException, RefusedException {
        return domain.isRunning();
    }

    @Override
    public URI console() throws IOException {
        return domain.console();
    }

    @Override
    public List<ServerObject> read(List<ServerObject> known) throws IOException {
        return new DomainReader(domain, known).objects();
    }

    @Override
    public Interruption interruption(Change change) {
        Interruption least = byKind(change);
        return least != Interruption.RESTART && movesAVariable(change) ? Interruption.RESTART : least;
    }

    private static Interruption byKind(Change change) {
        ServerObject object = change.object();
        boolean isNew = change.isAddition();
        return switch (object.kind()) {
            case SETTING -> isNew && Settings.jndiStringName(object).isPresent() ? Interruption.NOTHING
                    : Interruption.RESTART;
            case FACTORY, DESTINATION, DATA_SOURCE -> isNew ? Interruption.NOTHING : Interruption.RESTART;
            case PORT -> ofPort(change);
            case APPLICATION -> isNew ? Interruption.NOTHING : Interruption.APPLICATION;
            case CONSOLE -> isNew || change.isRemoval() ? Interruption.NOTHING : Interruption.RESTART;
            case ADAPTER, DRIVER, ACTIVATION -> Interruption.RESTART;
        };
    }

    private static Interruption ofPort(Change change) {
        if (change.isAddition() || change.isRemoval()) {
            return Interruption.NOTHING;
        }
        return Collections.disjoint(change.properties(), BINDING) ? Interruption.PORT : Interruption.RESTART;
    }

    /** Returns whether a variable that was only an alias must now be in the server's environment too. */
    private boolean movesAVariable(Change change) {
        ServerObject object = change.object();
        if (object.files().isEmpty() && object.properties().values().stream().noneMatch(text -> text.contains("${"))) {
            return false; // spares reading the domain for each of many ports
        }
        try {
            DomainPlan plan = DomainPlan.of(domain, new Work(List.of(), List.of(), Map.of(), Set.of(), false));
            Set<String> read = plan.referencesOf(change.after().stream().toList()).all();
            read.removeAll(new EnvironmentFile(domain).names());
            return read.stream().anyMatch(plan.aliases()::has);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public void validate(Work work) throws IOException, InterruptedException, RefusedException {
        new DomainChecks(DomainPlan.of(domain, work)).run();
    }

    @Override
    public void apply(Work work) throws IOException, InterruptedException, RefusedException {
        // A start replaces the files, so a domain that is stopped needs no second one for them.
        boolean configured = work.changes().stream().anyMatch(change -> byKind(change) == Interruption.RESTART
                && change.object().kind() != Kind.DRIVER && change.object().kind() != Kind.CONSOLE
                && (change.isAddition() || change.isRemoval() || !change.properties().isEmpty()));
        new DomainUpdate(domain, work, progress).run(configured);
    }
}
