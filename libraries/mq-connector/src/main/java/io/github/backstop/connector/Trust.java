// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyValues;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * What a trust store held when it was last read. Without a socket factory, IBM's client reads the JVM's store for each
 * connection, whatever default context a server has installed.
 *
 * @param version of its file
 * @param risk    a clause that says why a stranger's certificate may pass; empty if none can
 */
record Trust(String version, List<TrustManager> managers, Optional<String> risk) {
    private static final Map<KeyStoreFile, Trust> BY_STORE = new ConcurrentHashMap<>();

    /**
     * Returns the content of sslTrustStore, or else of the JVM's trust store. A changed file is read again.
     *
     * @throws InvalidPropertyException if sslTrustStore cannot be read
     */
    static Trust of(PropertyValues values) {
        KeyStoreFile own = KeyStoreFile.trusted(values);
        KeyStoreFile store = own.isSet() ? own : KeyStoreFile.trustedOfJvm();
        String version = store.version();
        return BY_STORE.compute(store, (key, known) -> {
            if (known != null && known.version.equals(version) && !known.managers.isEmpty()) {
                return known;
            }
            return own.isSet() ? judged(version, "the trust store " + own.path(), own.trustManagers())
                    : ofJvm(version, store);
        });
    }

    private static Trust ofJvm(String version, KeyStoreFile store) {
        String name = ("the JVM's trust store " + store.path()).strip();
        Trust unreadable = new Trust(version, List.of(), Optional.of(name + " has no certificate that can be read"));
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            TrustManager[] managers = factory.getTrustManagers();
            return PublicAuthorities.issuers(managers).findAny().isEmpty() ? unreadable
                    : judged(version, name, managers);
        } catch (GeneralSecurityException e) {
            return unreadable;
        }
    }

    private static Trust judged(String version, String name, TrustManager... managers) {
        return new Trust(version, List.of(managers), PublicAuthorities.riskOf(SafeText.line(name), managers));
    }
}
