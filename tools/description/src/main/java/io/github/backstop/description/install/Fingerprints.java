// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Tells whether a secret has changed since it was stored, without keeping it.
 *
 * @param hashes by the variable's name
 */
record Fingerprints(String salt, Map<String, String> hashes) {
    private static final int ROUNDS = 20_000;
    private static final int BITS = 256;

    static Fingerprints none() {
        return new Fingerprints(UUID.randomUUID().toString(), Map.of());
    }

    Set<String> changed(Map<String, String> variables) {
        Set<String> names = new TreeSet<>(variables.keySet());
        names.removeIf(name -> hashes.containsKey(name) && hash(name, variables.get(name)).equals(hashes.get(name)));
        return names;
    }

    Fingerprints without(Set<String> names) {
        Map<String, String> rest = new TreeMap<>(hashes);
        rest.keySet().removeAll(names);
        return new Fingerprints(salt, rest);
    }

    /** Adds those that it lacks. */
    Fingerprints with(Map<String, String> variables) {
        Map<String, String> all = new TreeMap<>(hashes);
        variables.forEach((name, value) -> all.computeIfAbsent(name, absent -> hash(name, value)));
        return new Fingerprints(salt, all);
    }

    private String hash(String name, String value) {
        try {
            return HexFormat.of().formatHex(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(
                    new PBEKeySpec((name + "=" + value).toCharArray(), salt.getBytes(StandardCharsets.UTF_8), ROUNDS,
                            BITS)).getEncoded());
        } catch (GeneralSecurityException everyJvmHasIt) {
            throw new IllegalStateException(everyJvmHasIt);
        }
    }
}
