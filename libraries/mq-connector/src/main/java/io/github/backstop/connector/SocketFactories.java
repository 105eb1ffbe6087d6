// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyValues;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** Creates the TLS socket factory for a connection's key store and trust store. */
final class SocketFactories {
    // IBM's client shares a socket only between connections that have the same factory instance
    private static final Map<Identity, Cached> BY_STORES = new ConcurrentHashMap<>();
    private static final Map<String, SSLSocketFactory> BY_CLASS = new ConcurrentHashMap<>();
    private static final Pattern WITH_ARGUMENT = Pattern.compile("([^(]+)\\((.*)\\)");

    private record Identity(KeyStoreFile keys, String alias, KeyStoreFile trusted) { }

    private record Cached(String keysVersion, Trust trust, SSLSocketFactory factory) { }

    private SocketFactories() { }

    /** Returns empty if the JVM's default factory applies. A store is read again when its file has changed. */
    static Optional<SSLSocketFactory> of(PropertyValues values) {
        String custom = values.get(SecurityProperties.SOCKET_FACTORY);
        if (!custom.isEmpty()) {
            return GivenSocketFactories.find(custom)
                    .or(() -> Optional.of(BY_CLASS.computeIfAbsent(custom, SocketFactories::instantiate)));
        }
        KeyStoreFile keys = KeyStoreFile.keys(values);
        KeyStoreFile trusted = KeyStoreFile.trusted(values);
        if (!keys.isSet() && !trusted.isSet()) {
            return Optional.empty();
        }
        Identity identity = new Identity(keys.isSet() ? keys : KeyStoreFile.keysOfJvm(),
                values.get(SecurityProperties.KEY_ALIAS), trusted);
        String version = identity.keys().version();
        Trust trust = Trust.of(values);
        return Optional.of(BY_STORES.compute(identity, (key, cached) -> cached != null
                && cached.keysVersion().equals(version) && cached.trust().equals(trust) ? cached
                : new Cached(version, trust, create(key, trust))).factory());
    }

    private static SSLSocketFactory create(Identity identity, Trust trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(identity.keys().isSet() ? identity.keys().keyManagers(identity.alias()) : null,
                    trust.managers().isEmpty() ? null : trust.managers().toArray(TrustManager[]::new), null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM cannot create a TLS context", e);
        }
    }

    private static SSLSocketFactory instantiate(String text) {
        Matcher call = WITH_ARGUMENT.matcher(text);
        String name = text.split("\\(", -1)[0].strip();
        try {
            Class<? extends SSLSocketFactory> type = Class.forName(call.matches() ? name : text)
                    .asSubclass(SSLSocketFactory.class);
            return call.matches() ? type.getConstructor(String.class).newInstance(call.group(2))
                    : type.getConstructor().newInstance();
        } catch (ReflectiveOperationException | ClassCastException e) {
            // only the exception's type, because its message may quote the confidential argument
            throw new InvalidPropertyException(SecurityProperties.SOCKET_FACTORY.name(), name,
                    "a public SSLSocketFactory class on Backstop's class path; creating it failed with "
                            + Objects.requireNonNullElse(e.getCause(), e).getClass().getName());
        }
    }
}
