// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares three values of each property: the file's, the last installed, and the server's. What the file has changed
 * is set, what was changed on the server stays, and what both have changed is a conflict.
 */
final class Comparison {
    private enum Winner { FILE, SERVER, NEITHER }

    /**
     * @param adoption  nothing was installed yet, so each difference is a conflict
     * @param overwrite the file wins each conflict
     * @param reset     the objects for which the file always wins
     */
    record Rules(boolean adoption, boolean overwrite, Predicate<ServerObject> reset) {
        static final Rules PLAIN = new Rules(false, false, object -> false);
        static final Rules FORCE = new Rules(false, true, object -> true);
    }

    private final Rules rules;
    private final Checksums checksums;
    private final Map<ServerObject.Id, ServerObject> installed;
    private final List<Map<ServerObject.Id, ServerObject>> unfinished;

    private final Map<ServerObject.Id, ServerObject> objects = new LinkedHashMap<>();
    private final List<Change> changes = new ArrayList<>();
    private final List<String> kept = new ArrayList<>();
    private final List<String> conflicts = new ArrayList<>();

    Comparison(List<ServerObject> file, InstallRecord record, List<ServerObject> server, Rules rules,
            Checksums checksums) throws IOException {
        this.rules = rules;
        this.checksums = checksums;
        installed = byId(record.installed().orElse(Release.NONE).objects());
        unfinished = record.unfinished().stream().map(release -> byId(release.objects())).toList();
        Map<ServerObject.Id, ServerObject> others = byId(server);
        for (ServerObject wanted : file) {
            ServerObject found = others.remove(wanted.id());
            if (found == null) {
                onlyInFile(wanted);
            } else {
                inBoth(wanted, found);
            }
        }
        for (ServerObject found : others.values()) {
            onlyOnServer(found);
        }
    }

    /** A server that has another build of such an object is being upgraded. */
    static boolean isBackstop(ServerObject object) {
        return object.kind() == Kind.ADAPTER || object.kind() == Kind.CONSOLE;
    }

    static Map<ServerObject.Id, ServerObject> byId(List<ServerObject> objects) {
        Map<ServerObject.Id, ServerObject> byId = new LinkedHashMap<>();
        objects.forEach(object -> byId.put(object.id(), object));
        return byId;
    }

    /** Returns what the server is to have. In a conflict, that is the server's value. */
    List<ServerObject> objects() {
        return List.copyOf(objects.values());
    }

    /** Returns them in the order of {@link Work}. */
    List<Change> changes() {
        Comparator<Change> byKind = Comparator.comparing(change -> change.object().kind());
        return Stream.concat(changes.stream().filter(Change::isRemoval).sorted(byKind.reversed()),
                changes.stream().filter(change -> !change.isRemoval()).sorted(byKind)).toList();
    }

    List<String> kept() {
        return kept;
    }

    List<String> conflicts() {
        return conflicts;
    }

    private void onlyInFile(ServerObject wanted) throws IOException {
        ServerObject last = installed.get(wanted.id());
        // A driver may change an object by deleting and creating it.
        boolean deleted = last != null && !wasBeingChanged(last) && !isBackstop(wanted);
        Winner winner = !deleted ? Winner.FILE : isSame(last, wanted) ? Winner.SERVER : Winner.NEITHER;
        if (fileWins(winner, wanted, "the server no longer has it", "the file has changed it")) {
            objects.put(wanted.id(), wanted);
            changes.add(new Change(Optional.empty(), Optional.of(wanted), !wanted.files().isEmpty()));
        }
    }

    private void onlyOnServer(ServerObject found) throws IOException {
        Winner winner = Winner.FILE;
        if (earlier(found.id()).isEmpty()) {
            if (!rules.adoption()) {
                kept.add(Wording.label(found) + ": it is on the server, and not in the file");
                objects.put(found.id(), found);
                return;
            }
            winner = Winner.NEITHER;
        } else if (wasChangedOnServer(found)) {
            winner = Winner.NEITHER;
        }
        if (fileWins(winner, found, "it was set up or changed on the server", "the file would remove it")) {
            changes.add(new Change(Optional.of(found), Optional.empty(), false));
        } else {
            objects.put(found.id(), found);
        }
    }

    private void inBoth(ServerObject wanted, ServerObject found) throws IOException {
        Map<String, String> properties = new LinkedHashMap<>(wanted.properties());
        for (String name : new Change(Optional.of(found), Optional.of(wanted), false).properties()) {
            if (!fileWins(winner(wanted, found, name), wanted, "the server has " + Wording.line(found, name, wanted),
                    "the file has " + Wording.line(wanted, name, wanted))) {
                properties.compute(name, (same, ignored) -> found.properties().get(name));
            }
        }
        boolean differ = filesDiffer(wanted, found);
        boolean newFiles = differ && fileWins(winnerOfFiles(wanted, found), wanted, "the server has another build",
                "the file has " + wanted.files().stream().map(Path::getFileName).toList());
        ServerObject merged = wanted.withProperties(properties)
                .withFiles(differ && !newFiles && !found.files().isEmpty() ? found.files() : wanted.files());
        objects.put(merged.id(), merged);
        if (newFiles || !properties.equals(found.properties())) {
            changes.add(new Change(Optional.of(found), Optional.of(merged), newFiles));
        }
    }

    private Winner winner(ServerObject wanted, ServerObject found, String name) {
        if (name.equals(ServerObject.PORT_NAME) && !found.properties().containsKey(name)) {
            return Winner.FILE; // releases up to 0.14.0 wrote it only into the bean's descriptor
        }
        if (rules.adoption()) {
            // No edit of the file could settle a setting that only this release adds, such as one for recovery.
            return found.kind() == Kind.SETTING && !found.properties().containsKey(name) ? Winner.FILE : Winner.NEITHER;
        }
        if (wasInstalled(found, name)) {
            return Winner.FILE;
        }
        ServerObject last = installed.get(wanted.id());
        String lastValue = last == null ? null : last.properties().get(name);
        return Objects.equals(lastValue, wanted.properties().get(name)) ? Winner.SERVER : Winner.NEITHER;
    }

    private Winner winnerOfFiles(ServerObject wanted, ServerObject found) throws IOException {
        if (isBackstop(wanted) || filesWereInstalled(found)) {
            return Winner.FILE;
        }
        ServerObject last = installed.get(wanted.id());
        if (last == null) {
            return Checksums.ofTheTeamsCode(found.files()).equals(Checksums.ofTheTeamsCode(wanted.files()))
                    ? Winner.FILE : Winner.NEITHER;
        }
        return hasSameFiles(last, wanted) ? Winner.SERVER : Winner.NEITHER;
    }

    private boolean fileWins(Winner winner, ServerObject object, String onServer, String inFile) {
        if (winner == Winner.FILE || rules.reset().test(object) || (winner == Winner.NEITHER && rules.overwrite())) {
            return true;
        }
        if (winner == Winner.SERVER) {
            kept.add(Wording.label(object) + ": " + onServer);
        } else {
            conflicts.add(Wording.label(object) + ": " + onServer + ", and " + inFile);
        }
        return false;
    }

    /** A server that cannot show its files has one of those that were installed. */
    private boolean filesDiffer(ServerObject wanted, ServerObject found) throws IOException {
        if (wanted.files().isEmpty()) {
            return false;
        }
        List<ServerObject> candidates = found.files().isEmpty() ? earlier(found.id()) : List.of(found);
        for (ServerObject candidate : candidates) {
            if (!hasSameFiles(candidate, wanted)) {
                return true;
            }
        }
        return found.files().isEmpty() && !installed.containsKey(found.id());
    }

    private boolean wasChangedOnServer(ServerObject found) throws IOException {
        Set<String> names = new HashSet<>(found.properties().keySet());
        earlier(found.id()).forEach(object -> names.addAll(object.properties().keySet()));
        return !names.stream().allMatch(name -> wasInstalled(found, name)) || !filesWereInstalled(found);
    }

    /** An object that was being added, or added again on a way back, can lack any property. */
    private boolean wasInstalled(ServerObject found, String name) {
        String value = found.properties().get(name);
        List<ServerObject> earlier = earlier(found.id());
        boolean inEachRelease = earlier.size() > unfinished.size();
        return (value == null && !inEachRelease)
                || earlier.stream().anyMatch(object -> Objects.equals(object.properties().get(name), value));
    }

    private boolean filesWereInstalled(ServerObject found) throws IOException {
        Set<String> known = new HashSet<>();
        for (ServerObject object : earlier(found.id())) {
            for (Path file : object.files()) {
                known.add(checksums.of(file));
            }
        }
        // One by one, because a kill can leave some jars of each release.
        for (Path file : found.files()) {
            if (!known.contains(checksums.of(file))) {
                return false;
            }
        }
        return true;
    }

    private boolean wasBeingChanged(ServerObject last) throws IOException {
        for (Map<ServerObject.Id, ServerObject> release : unfinished) {
            if (!release.containsKey(last.id()) || !isSame(last, release.get(last.id()))) {
                return true;
            }
        }
        return false;
    }

    private List<ServerObject> earlier(ServerObject.Id id) {
        return Stream.concat(Stream.of(installed), unfinished.stream()).map(release -> release.get(id))
                .filter(Objects::nonNull).toList();
    }

    private boolean isSame(ServerObject one, ServerObject other) throws IOException {
        return one.properties().equals(other.properties()) && hasSameFiles(one, other);
    }

    private boolean hasSameFiles(ServerObject one, ServerObject other) throws IOException {
        return checksums.of(one.files()).equals(checksums.of(other.files()));
    }
}
