// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyValues;
import io.github.backstop.common.property.SettingSource;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Vector;

/** Validated connection properties. Creating one opens no connection. */
public final class ConnectionConfig {
    enum Transport { CLIENT, BINDINGS, BINDINGS_THEN_CLIENT }

    private final PropertyValues values;
    private final String password;
    private final Map<String, Object> options = new LinkedHashMap<>();

    /** Reads no file, and so leaves the judgement of the trust store to each connection. */
    ConnectionConfig(Map<String, String> properties) {
        values = ClientProperty.parse(ConnectionProperties.TABLE, properties);
        // parsing strips spaces, which may be part of a password
        password = Objects.requireNonNullElse(properties.get(ConnectionProperties.PASSWORD.name()), "");
        SecurityProperties.check(values, transport() == Transport.BINDINGS, channelTable().isPresent());
        if (transport() == Transport.BINDINGS && channelTable().isPresent()) {
            throw new InvalidPropertyException(ConnectionProperties.TRANSPORT_TYPE.name(), "BINDINGS",
                    "CLIENT, because ccdtURL is set");
        }
        Credentials.check(this);
        options.putAll(ArbitraryProperties.parse(values.get(ConnectionProperties.ARBITRARY_PROPERTIES)));
        options.putAll(ClientProperty.convert(ConnectionProperties.CHANNEL_OPTIONS, values));
        options.putAll(ClientProperty.convert(ConnectionProperties.CLIENT_OPTIONS, values));
        options.putAll(ClientProperty.convert(SecurityProperties.CLIENT_OPTIONS, values));
        if (!get(ConnectionProperties.APPLICATION_NAME).isEmpty()) {
            options.put(WMQConstants.WMQ_APPLICATIONNAME, get(ConnectionProperties.APPLICATION_NAME));
        }
    }

    /**
     * Validates values given by the names of {@link ConnectionProperties#TABLE}.
     *
     * @throws InvalidPropertyException for an unknown name, an invalid value, security that would not be enforced,
     *                                  or TLS that would trust any public certificate
     */
    public static ConnectionConfig of(Map<String, String> properties) {
        ConnectionConfig config = new ConnectionConfig(properties);
        TlsRefusal.requireNoneInProperties(config);
        return config;
    }

    /**
     * For Backstop's own use: reads the certificates that a new connection may present. There are none without TLS or
     * a key store, and those of a custom socket factory cannot be seen.
     *
     * @throws InvalidPropertyException if the key store cannot be read
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Javadoc allows @hidden on a method, but Error Prone does not know that
    public List<ClientCertificate> clientCertificates() {
        KeyStoreFile keys = KeyStoreFile.keys(values);
        if (!keys.isSet() && !get(SecurityProperties.CIPHER_SUITE).isEmpty()) {
            keys = KeyStoreFile.keysOfJvm();
        }
        return keys.isSet() && get(SecurityProperties.SOCKET_FACTORY).isEmpty()
                ? keys.certificates(get(SecurityProperties.KEY_ALIAS)) : List.of();
    }

    String get(PropertyDefinition<String> property) {
        return values.get(property);
    }

    String password() {
        return password;
    }

    /** Returns the names of the security properties that are set. With a channel table, all of them concern TLS. */
    List<String> securityProperties() {
        return SecurityProperties.inUse(values).stream().map(PropertyDefinition::name).toList();
    }

    /**
     * Returns a clause that says why a stranger's certificate would be trusted.
     *
     * @throws InvalidPropertyException if sslTrustStore cannot be read
     */
    Optional<String> trustRisk() {
        String factory = get(SecurityProperties.SOCKET_FACTORY);
        return factory.isEmpty() ? Trust.of(values).risk() : GivenSocketFactories.riskOf(factory);
    }

    /** Leaves out what only tunes a connection, so that ports and factories that differ in it share one limit. */
    RefusedLogins.Login login(Credentials credentials) {
        List<Object> login = new ArrayList<>(List.of(credentials, transport(),
                channelTable().isPresent() ? get(ConnectionProperties.CCDT_URL)
                        : List.of(get(ConnectionProperties.CHANNEL), Set.copyOf(addresses()))));
        if (channelTable().isPresent() || transport() != Transport.CLIENT) {
            login.add(get(ConnectionProperties.QUEUE_MANAGER));
        }
        SecurityProperties.inUse(values).forEach(property -> login.add(List.of(property.name(), values.get(property))));
        if (!get(SecurityProperties.KEY_STORE).isEmpty()) { // a renewed certificate is tried at once
            login.add(new File(get(SecurityProperties.KEY_STORE)).lastModified());
        }
        return new RefusedLogins.Login(login);
    }

    Transport transport() {
        Transport configured = Transport.valueOf(get(ConnectionProperties.TRANSPORT_TYPE).toUpperCase(Locale.ROOT));
        boolean needsChannel = channelTable().isPresent() || !SecurityProperties.inUse(values).isEmpty();
        return configured == Transport.BINDINGS_THEN_CLIENT && needsChannel ? Transport.CLIENT : configured;
    }

    List<ConnectionName> addresses() {
        String list = get(ConnectionProperties.CONNECTION_NAME_LIST);
        return !list.isEmpty() ? ConnectionName.parseList(list) : List.of(
                new ConnectionName(get(ConnectionProperties.HOST_NAME), values.get(ConnectionProperties.PORT)));
    }

    /** A lone address has no limit by default, as there is no other to go on to and it may just be slow. */
    Optional<Duration> addressTimeout(boolean listed) {
        return listed || values.source(ConnectionProperties.ADDRESS_TIMEOUT) != SettingSource.DEFAULT
                ? Optional.of(Duration.ofSeconds(values.get(ConnectionProperties.ADDRESS_TIMEOUT))) : Optional.empty();
    }

    Optional<URL> channelTable() {
        String url = get(ConnectionProperties.CCDT_URL);
        try {
            return url.isEmpty() ? Optional.empty() : Optional.of(new URL(url));
        } catch (MalformedURLException e) {
            throw new IllegalStateException("ccdtURL was validated", e);
        }
    }

    /** Returns the options of both kinds of connection, by the JMS client's names. Reads the key stores. */
    @SuppressWarnings("JdkObsolete") // the base classes accept a compression list only as a Vector
    Map<String, Object> clientOptions() {
        Map<String, Object> all = new LinkedHashMap<>(options);
        SocketFactories.of(values).ifPresent(factory -> all.put(WMQConstants.WMQ_SSL_SOCKET_FACTORY, factory));
        all.computeIfPresent(WMQConstants.WMQ_SSL_CIPHER_SUITE, (key, name) ->
                CipherSuites.onThisJvm(name.toString(), !get(SecurityProperties.SOCKET_FACTORY).isEmpty()));
        all.replaceAll((key, value) -> value instanceof List<?> list ? new Vector<>(list) : value);
        return all;
    }
}
