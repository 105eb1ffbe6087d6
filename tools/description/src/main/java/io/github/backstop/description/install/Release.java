// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What one state of the file asks of a server.
 *
 * @param ports the names of those that have a bean, and so must run
 */
public record Release(List<ServerObject> objects, Set<String> ports, Set<Subscription> subscriptions) {

    static final Release NONE = new Release(List.of(), Set.of(), Set.of());

    Release withObjects(List<ServerObject> others) {
        return new Release(others, ports, subscriptions);
    }

    /** Returns this with the other's adapter, console and data source jars, which work only with each other. */
    Release withBackstopOf(Release other) {
        Map<ServerObject.Id, ServerObject> others = Comparison.byId(other.objects);
        Map<Path, Path> jars = new HashMap<>();
        other.objects.stream().flatMap(object -> object.files().stream()).filter(Checksums::isBackstopsJar)
                .forEach(jar -> jars.put(jar.getFileName(), jar));
        List<ServerObject> all = new ArrayList<>();
        for (ServerObject object : objects) {
            ServerObject newer = others.remove(object.id());
            all.add(object.withFiles(Comparison.isBackstop(object) && newer != null ? newer.files()
                    : object.files().stream().map(file -> jars.getOrDefault(file.getFileName(), file)).toList()));
        }
        // An adopted server may have had no console, and only that tells whether the way back has worked.
        others.values().stream().filter(object -> object.kind() == Kind.CONSOLE).forEach(all::add);
        return withObjects(all);
    }
}
