// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import static io.github.backstop.connector.ConnectionProperties.PASSWORD;
import static io.github.backstop.connector.ConnectionProperties.PASSWORD_FILE;
import static io.github.backstop.connector.ConnectionProperties.TOKEN_FILE;
import static io.github.backstop.connector.ConnectionProperties.USER_NAME;

import io.github.backstop.common.property.PropertyDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * An inherited value cannot be unset, so another way to log in replaces it. The same holds for a value that a server
 * has copied from the adapter.
 */
public final class LoginProperties {
    private static final Map<String, List<PropertyDefinition<String>>> REPLACED_BY = Map.of(
            USER_NAME.name(), List.of(TOKEN_FILE),
            PASSWORD.name(), List.of(PASSWORD_FILE, TOKEN_FILE),
            PASSWORD_FILE.name(), List.of(PASSWORD, TOKEN_FILE),
            TOKEN_FILE.name(), List.of(USER_NAME, PASSWORD, PASSWORD_FILE));

    private final Map<String, String> adapter;

    public LoginProperties(Map<String, String> adapter) {
        this.adapter = adapter;
    }

    public static Set<String> names() {
        return REPLACED_BY.keySet();
    }

    public static List<PropertyDefinition<String>> replacing(String name) {
        return REPLACED_BY.getOrDefault(name, List.of());
    }

    /** Returns the values of a bean or factory without those of the adapter that its own replace. */
    public Map<String, String> withoutReplacedCopies(Map<String, String> given) {
        Map<String, String> kept = new HashMap<>(given);
        kept.keySet().removeIf(name -> !isOwn(name, given)
                && replacing(name).stream().anyMatch(other -> isOwn(other.name(), given)));
        return kept;
    }

    /**
     * Returns a factory's values without the adapter's password, if the bean has a password file for the same user.
     * Where the users differ, the factory's is in force and must keep its password.
     */
    public Map<String, String> yieldingToPasswordFile(Map<String, String> factory, Map<String, String> bean) {
        Map<String, String> kept = new HashMap<>(factory);
        String user = bean.getOrDefault(USER_NAME.name(), adapter.get(USER_NAME.name()));
        if (isOwn(PASSWORD_FILE.name(), bean) && Objects.equals(user, factory.getOrDefault(USER_NAME.name(), user))) {
            kept.remove(PASSWORD.name(), adapter.get(PASSWORD.name()));
        }
        return kept;
    }

    private boolean isOwn(String name, Map<String, String> given) {
        return given.containsKey(name) && !given.get(name).equals(adapter.get(name));
    }
}
