// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import io.github.backstop.ra.recovery.Resource.Health;
import io.github.backstop.ra.recovery.Resource.Kind;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Plays one or two transactions under every sequence of faults up to a depth. Sequences that leave the same files,
 * branches and log at a start of the server have the same future, so only the shortest of them is continued. The same
 * holds for a running server, if its memory is the same too.
 */
final class FaultSearch {
    record World(List<Resource.State> resources, List<Transaction.State> transactions, Map<File, String> files) { }

    record Start(World world, int faults, List<String> history) { }

    private record Visit(int process, int faults) { }

    final int depth;
    final Disk disk;
    final Deployment deployment;
    boolean secondAwaitsRestart;

    private final RewritingLoader loader;
    private final Map<World, Start> starts = new LinkedHashMap<>();
    private final Fingerprint fingerprint = new Fingerprint();
    private final Map<List<Object>, Visit> visits = new HashMap<>();
    private final int transactions;
    private Pattern wanted = Pattern.compile("");
    private int played;

    FaultSearch(Path directory, int transactions, int depth, String plantedFault) throws ReflectiveOperationException {
        this.transactions = transactions;
        this.depth = depth;
        disk = new Disk(directory);
        loader = new RewritingLoader(plantedFault);
        deployment = loader.loadClass(RealDeployment.class.getName()).asSubclass(Deployment.class).getConstructor()
                .newInstance();
    }

    /** Seeks only a violation whose text has this expression, and whose second transaction begins after a restart. */
    FaultSearch only(String expression) {
        secondAwaitsRestart = true;
        wanted = Pattern.compile(expression);
        return this;
    }

    /** A further fault is played only while it can change an outcome. The others would take most of the time. */
    int faultsAnywhere() {
        return transactions == 1 ? 3 : 1;
    }

    /** With two transactions, a sequence of three faults has a kill or restart in it, for the same reason. */
    int outagesBeforeARestart() {
        return transactions == 1 ? depth : 2;
    }

    boolean looksFor(String violation) {
        return wanted.matcher(violation).find();
    }

    /** Returns how many processes it has played, or throws the first sequence that breaks a promise. */
    int run(Function<ServerRun, TransactionManager> server, Kind first, Kind second)
            throws IOException, ReflectiveOperationException {
        starts.clear();
        visits.clear();
        World empty = new World(
                Stream.of(first, second).map(kind -> new Resource.State(kind, Health.UP, false)).toList(),
                Stream.of(1, 2).map(number -> new Transaction.State(number > transactions, List.of())).toList(),
                Map.of());
        played = 0;
        playAll(new Start(empty, 0, List.of(first + " with " + second)), server);
        for (int faults = 1; faults <= depth; faults++) {
            for (Start start : List.copyOf(starts.values())) {
                if (start.faults() == faults) {
                    playAll(start, server);
                }
            }
        }
        return played;
    }

    /** Also adds the starts before which a resource has been healed. */
    void add(Start start) {
        starts.merge(start.world(), start, (known, found) -> found.faults() < known.faults() ? found : known);
        for (int i = 0; i < start.world().resources().size(); i++) {
            List<Resource.State> healed = new ArrayList<>(start.world().resources());
            Resource.State before = healed.set(i, healed.get(i).healed());
            if (before.health() != Health.UP) {
                World world = new World(healed, start.world().transactions(), start.world().files());
                add(new Start(world, start.faults(), Stream.concat(start.history().stream(),
                        Stream.of(before.kind().name() + (i + 1) + " is healed")).toList()));
            }
        }
    }

    /** Returns whether another process has been in this state, with at least as many faults to come. */
    boolean hasSeen(ServerRun run, String when, int faults) {
        List<Object> state = List.of(when, run.resources.stream().map(Resource::wholeState).toList(),
                run.transactions.stream().map(Transaction::wholeState).toList(), disk.read(), run.diskHealth,
                fingerprint.of(List.of(run.manager.state(), loader.classesWithState())));
        return visits.merge(state, new Visit(played, faults), (known, now) -> faults < known.faults() ? now : known)
                .process() != played;
    }

    private void playAll(Start start, Function<ServerRun, TransactionManager> server)
            throws IOException, ReflectiveOperationException {
        Choices choices = new Choices();
        do {
            disk.restore(start.world().files());
            ServerRun run = new ServerRun(this, start, choices, server);
            loader.restart();
            run.play();
            played++;
        } while (choices.next());
    }
}
