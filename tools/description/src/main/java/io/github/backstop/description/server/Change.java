// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.server;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The addition, change or removal of one object.
 *
 * @param before as the driver has read it
 * @param after  the whole object, with the values that an administrator has set and that stay
 */
public record Change(Optional<ServerObject> before, Optional<ServerObject> after, boolean filesChanged) {

    /** Returns the object as it will be, or the one that is removed. */
    public ServerObject object() {
        return after.or(() -> before).orElseThrow();
    }

    public boolean isAddition() {
        return before.isEmpty();
    }

    public boolean isRemoval() {
        return after.isEmpty();
    }

    /** Returns the names of the properties that are added, changed or removed. */
    public Set<String> properties() {
        Map<String, String> old = before.map(ServerObject::properties).orElse(Map.of());
        Map<String, String> wanted = after.map(ServerObject::properties).orElse(Map.of());
        Set<String> names = new LinkedHashSet<>(wanted.keySet());
        names.addAll(old.keySet());
        names.removeIf(name -> Objects.equals(old.get(name), wanted.get(name)));
        return names;
    }
}
