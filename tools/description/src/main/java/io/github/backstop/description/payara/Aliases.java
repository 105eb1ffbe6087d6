// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.server.RefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The password aliases in which a domain keeps variables. Payara resolves an alias only as a whole value, ignores the
 * case of its name, and takes no empty one.
 */
final class Aliases {
    private static final String STORE = "domain-passwords";

    private final Domain domain;
    private final Map<String, String> values;
    private final Set<String> stored = new HashSet<>();

    /** @param values of the variables, as far as they are known */
    Aliases(Domain domain, Map<String, String> values) throws IOException {
        this.domain = domain;
        this.values = values;
        Path store = domain.config(STORE);
        try {
            if (Files.exists(store)) {
                // Without the master password, a key store shows only its names.
                stored.addAll(Collections.list(KeyStore.getInstance(store.toFile(), (char[]) null).aliases()));
            }
        } catch (GeneralSecurityException unreadable) {
            throw new IOException(store + " cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }

    /** Releases up to 0.14.0 chose the same names. */
    static String nameOf(String variable) {
        return "backstop_" + variable.toLowerCase(Locale.ROOT);
    }

    static String reference(String variable) {
        return "${ALIAS=" + nameOf(variable) + "}";
    }

    boolean has(String variable) {
        return stored.contains(nameOf(variable));
    }

    /** Returns a resource's property as domain.xml is to have it. */
    String spell(String value) {
        return References.whole(value).filter(this::isAlias).map(Aliases::reference).orElse(value);
    }

    private boolean isAlias(String variable) {
        return values.containsKey(variable) ? !values.get(variable).isEmpty() : has(variable);
    }

    void store(String variable, String value) throws IOException, InterruptedException, RefusedException {
        // Payara keeps the permissions, and its default master password protects nothing.
        keepPrivate(domain.config(STORE));
        String verb = has(variable) ? "update" : "create";
        domain.asadmin().call(List.of(verb + "-password-alias", nameOf(variable)), "AS_ADMIN_ALIASPASSWORD", value);
        stored.add(nameOf(variable));
        keepPrivate(domain.config(STORE));
    }

    void delete(String variable) throws IOException, InterruptedException, RefusedException {
        domain.asadmin().call(List.of("delete-password-alias", nameOf(variable)));
        stored.remove(nameOf(variable));
    }

    static void keepPrivate(Path file) throws IOException {
        if (Files.exists(file)) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
    }
}
