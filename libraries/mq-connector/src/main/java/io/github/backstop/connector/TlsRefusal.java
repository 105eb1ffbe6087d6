// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.property.InvalidPropertyException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Why a connection could give the login and the messages to a stranger. IBM's client does not compare the host name
 * with the certificate, so without a peer name everybody passes for whom a trusted authority signs.
 *
 * @param problem says what was found and its effect, without a fix, since hosts have other names for the settings
 */
public record TlsRefusal(Kind kind, String problem) {
    private static final String EFFECT = ", so a host with any public certificate could get the login and the messages";
    private static final String FIX = ". Set sslPeerName to the queue manager's name, such as CN=QM1, or set "
            + "sslTrustStore to a store with only your own authority";

    /** What is missing, and where. */
    public enum Kind { PEER_NAME, PEER_NAME_OF_ENTRY, CIPHER_OF_ENTRY }

    /**
     * Returns the refusal that a connection would meet now. A store or channel table that cannot be read is left for
     * that connection to report, and so is a table on another host, for which the caller would have to wait.
     *
     * @throws InvalidPropertyException for any other fault of the properties
     */
    public static Optional<TlsRefusal> find(Map<String, String> properties) {
        ConnectionConfig config = new ConnectionConfig(properties);
        if (config.channelTable().filter(table -> table.getProtocol().matches("https?|ftp")).isPresent()) {
            return Optional.empty();
        }
        try {
            return of(config, RoutePlan.channels(config));
        } catch (ConnectFailure | InvalidPropertyException reportedByTheConnection) {
            return Optional.empty();
        }
    }

    /** Returns whether {@link ConnectionConfig#of} has thrown this for a missing peer name. */
    public static boolean isBehind(InvalidPropertyException refusal) {
        return refusal.allowed().endsWith(FIX);
    }

    /** Refuses what is known without a channel table, so that a deployment fails and not its first connection. */
    static void requireNoneInProperties(ConnectionConfig config) {
        if (config.channelTable().isPresent()) {
            return;
        }
        Optional<TlsRefusal> refusal;
        try {
            refusal = of(config, List.of(ChannelSecurity.of(config)));
        } catch (InvalidPropertyException storeMayStillArrive) {
            return;
        }
        if (refusal.isPresent()) {
            throw InvalidPropertyException.because(SecurityProperties.CIPHER_SUITE.name(),
                    config.get(SecurityProperties.CIPHER_SUITE), refusal.get().problem + FIX);
        }
    }

    static void requireNone(ConnectionConfig config, List<ChannelSecurity> channels) throws ConnectFailure {
        Optional<TlsRefusal> refusal;
        try {
            refusal = of(config, channels);
        } catch (InvalidPropertyException unreadableStore) {
            throw ConnectFailure.invalid(unreadableStore);
        }
        if (refusal.isPresent()) {
            throw new ConnectFailure(CMQC.MQRC_SSL_CONFIG_ERROR, refusal.get().problem + refusal.get().fix(config));
        }
    }

    private static Optional<TlsRefusal> of(ConnectionConfig config, List<ChannelSecurity> channels) {
        boolean inTable = config.channelTable().isPresent();
        if (inTable && !config.securityProperties().isEmpty()) {
            Optional<ChannelSecurity> clear = channels.stream().filter(channel -> !channel.encrypts()).findFirst();
            if (clear.isPresent()) {
                return Optional.of(new TlsRefusal(Kind.CIPHER_OF_ENTRY,
                        clear.get().name() + " has no cipher and would connect in clear text"));
            }
        }
        Optional<ChannelSecurity> unnamed = channels.stream().filter(ChannelSecurity::acceptsAnyName).findFirst();
        if (unnamed.isEmpty()) {
            return Optional.empty();
        }
        return config.trustRisk().map(risk -> new TlsRefusal(inTable ? Kind.PEER_NAME_OF_ENTRY : Kind.PEER_NAME,
                unnamed.get().describeMissingName() + ", and " + risk + EFFECT));
    }

    /** A port logs this while it runs, in Spring too, where the adapter's names of the stores mean nothing. */
    private String fix(ConnectionConfig config) {
        String orStore = ", such as CN=QM1, or use a trust store with only your own authority";
        return switch (kind) {
            case PEER_NAME -> ". Set sslPeerName to the queue manager's name" + orStore;
            case PEER_NAME_OF_ENTRY -> ". Set the entry's certificatePeerName (SSLPEER)" + orStore;
            case CIPHER_OF_ENTRY -> ". Give it one, or remove " + String.join(", ", config.securityProperties());
        };
    }
}
