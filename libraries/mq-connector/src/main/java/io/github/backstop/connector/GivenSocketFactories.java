// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.WeakHashMap;
import javax.net.ssl.SSLSocketFactory;

/** Names finished socket factories, as connection settings are text. A name lasts while its factory is in use. */
public final class GivenSocketFactories {
    private static final Map<SSLSocketFactory, String> NAMES = new WeakHashMap<>();
    private static final Map<SSLSocketFactory, String> RISKS = new WeakHashMap<>();

    private GivenSocketFactories() { }

    /** Returns a value for {@code sslSocketFactory}, which is the same for the same factory. */
    public static synchronized String nameOf(SSLSocketFactory factory) {
        return NAMES.computeIfAbsent(factory, any -> "given:" + UUID.randomUUID());
    }

    /**
     * Makes the factory need a peer name. A factory does not show what it trusts, so only its maker can tell.
     *
     * @param risk a clause that says why a stranger's certificate would pass
     */
    public static synchronized void trustsStrangers(SSLSocketFactory factory, String risk) {
        RISKS.put(factory, risk);
    }

    static synchronized Optional<String> riskOf(String name) {
        return find(name).map(RISKS::get);
    }

    public static synchronized Optional<SSLSocketFactory> find(String name) {
        return NAMES.entrySet().stream().filter(entry -> entry.getValue().equals(name)).map(Map.Entry::getKey)
                .findAny();
    }
}
