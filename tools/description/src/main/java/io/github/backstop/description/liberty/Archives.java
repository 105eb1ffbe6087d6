// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import static io.github.backstop.description.liberty.LibertyElements.DRIVERS;
import static io.github.backstop.description.liberty.LibertyElements.LOCATION;
import static io.github.backstop.description.liberty.LibertyElements.SERVER;

import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Puts archives and drivers where Liberty looks for them. It writes only into the server's own directory. */
final class Archives {
    private final LibertyConfiguration configuration;
    private final FoundObjects found;

    Archives(LibertyConfiguration configuration) {
        this.configuration = configuration;
        found = new FoundObjects(configuration);
    }

    /** Other servers may use a file elsewhere, so an object that needs another build of it gets its own. */
    Work withOwnPlaces(Work work) throws IOException, RefusedException {
        List<Change> changes = new ArrayList<>();
        for (Change change : work.changes()) {
            changes.add(bringsFiles(change)
                    ? new Change(change.before(), Optional.of(withOwnPlaces(change.object())), change.filesChanged())
                    : change);
        }
        return new Work(changes, work.objects(), work.variables(), work.changedVariables(), work.restart());
    }

    private ServerObject withOwnPlaces(ServerObject object) throws IOException, RefusedException {
        String property = object.kind() == Kind.DATA_SOURCE ? DRIVERS : LOCATION;
        List<String> locations = new ArrayList<>(property.equals(DRIVERS)
                ? LibertyElements.paths(object.property(DRIVERS)) : List.of(object.property(LOCATION)));
        List<Path> places = places(object);
        for (int i = 0; i < places.size(); i++) {
            Path file = object.files().get(i);
            if (!configuration.isOwn(places.get(i)) && !isAt(file, places.get(i))) {
                locations.set(i, switch (object.kind()) {
                    case APPLICATION -> object.name();
                    case DATA_SOURCE -> SERVER + "drivers/" + file.getFileName();
                    default -> SERVER + file.getFileName();
                });
            }
        }
        Map<String, String> properties = new LinkedHashMap<>(object.properties());
        properties.put(property, String.join(", ", locations));
        return object.withProperties(properties);
    }

    void copy(List<Change> changes) throws IOException, RefusedException {
        for (Change change : changes.stream().filter(Archives::bringsFiles).toList()) {
            List<Path> files = change.object().files();
            List<Path> places = places(change.object());
            for (int i = 0; i < places.size(); i++) {
                if (!isAt(files.get(i), places.get(i))) {
                    PrivateFiles.copy(files.get(i), places.get(i));
                }
            }
        }
    }

    /** A way back has no files for an object whose own were not found. */
    private static boolean bringsFiles(Change change) {
        boolean moves = change.properties().contains(LOCATION) || change.properties().contains(DRIVERS);
        return !change.isRemoval() && !change.object().files().isEmpty() && (change.filesChanged() || moves);
    }

    private List<Path> places(ServerObject object) throws RefusedException {
        List<Path> places = found.places(object);
        if (places.size() != object.files().size()) {
            throw new RefusedException("The jars of " + object.name() + " on the server are not those of the file. "
                    + "Name them in the file, or use --reset " + object.name() + ".");
        }
        for (Path place : places) {
            if (configuration.isOwn(place) && Files.isDirectory(place)) {
                throw new RefusedException(place + " is an unpacked archive, which install cannot replace. Pack it, or "
                        + "move it away.");
            }
        }
        return places;
    }

    private static boolean isAt(Path file, Path place) throws IOException {
        return Files.isRegularFile(place) && Files.mismatch(file, place) < 0;
    }
}
