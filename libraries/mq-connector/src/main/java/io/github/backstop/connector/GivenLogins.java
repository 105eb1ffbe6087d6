// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/** Names logins that a program may change, as connection settings are text. A name lasts while its source is in use. */
public final class GivenLogins {
    private static final Map<Supplier<Login>, String> NAMES = new WeakHashMap<>();

    /** Each part is empty if it is not set. */
    public record Login(String user, String password) {
        @Override
        public String toString() {
            return "user " + user;
        }
    }

    private GivenLogins() { }

    /** Returns a value for {@code password}. Each connection with it asks the source for its user and password. */
    public static synchronized String nameOf(Supplier<Login> source) {
        return NAMES.computeIfAbsent(source, any -> "given:" + UUID.randomUUID());
    }

    /** Returns the present login; empty for an ordinary password. */
    public static synchronized Optional<Login> find(String name) {
        return NAMES.entrySet().stream().filter(entry -> entry.getValue().equals(name)).map(Map.Entry::getKey)
                .findAny().map(Supplier::get);
    }
}
