// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import io.github.backstop.common.property.Spelling;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Servers set an adapter's properties through setters, so the case of the first letter does not matter. */
public final class PropertyNames {
    /** The attributes and children of Liberty's messaging elements, and the properties of IBM's adapter. */
    private static final Map<String, String> LIBERTY = Stream.of("""
            id jndiName name value defaultValue location onConflict user password authDataRef containerAuthDataRef
            recoveryAuthDataRef connectionManagerRef maxPoolSize maxEndpoints autoStart destinationRef hostName port
            channel queueManager connectionNameList ccdtURL transportType userName clientId applicationName
            sslCipherSuite sslPeerName sslFipsRequired sslResetCount sslSocketFactory sslCertStores securityExit
            securityExitInit sendExit sendExitInit receiveExit receiveExitInit headerCompression messageCompression
            localAddress failIfQuiesce CCSID shareConvAllowed providerVersion cloneSupport wildcardFormat
            sendCheckCount targetClientMatching temporaryModel tempQPrefix tempTopicPrefix arbitraryProperties
            messageBatchSize rescanInterval pollingInterval messageSelection readAheadAllowed putAsyncAllowed
            brokerPubQueue brokerCCSubQueue brokerControlQueue brokerQueueManager brokerSubQueue brokerVersion
            brokerPubQueueManager brokerDurSubQueue brokerCCDurSubQueue cleanupInterval cleanupLevel pubAckInterval
            statusRefreshInterval subscriptionStore sparseSubscriptions reconnectionRetryCount
            reconnectionRetryInterval startupRetryCount startupRetryInterval maxConnections connectionConcurrency
            destination useJNDI destinationLookup connectionFactoryLookup destinationType subscriptionDurability
            subscriptionName sharedSubscription messageSelector acknowledgeMode maxPoolDepth maxMessages startTimeout
            poolTimeout nonASFTimeout nonASFRollbackEnabled receiveConversion receiveCCSID
            maxSequentialDeliveryFailures readAheadClosePolicy baseQueueName baseQueueManagerName baseTopicName
            targetClient encoding persistence priority expiry totalTranLifetimeTimeout
            propogatedOrBMTTranLifetimeTimeout maxConcurrency moduleName binding-name activation-spec-binding-name
            activation-spec-auth-alias destination-binding-name isolation-level transaction-time-out
            feature platform authData containerAuthData recoveryAuthData connectionManager classloader classProviderRef
            jdbcDriver properties.postgresql application-bnd application-ext ejb-jar-bnd ejb-jar-ext web-bnd web-ext
            managed-bean-bnd managed-bean session message-driven interceptor jca-adapter listener-port resource-ref
            resource-env-ref message-destination message-destination-ref env-entry data-source authentication-alias
            custom-login-configuration default-auth property security-role virtual-host global-transaction
            local-transaction transactionSupport
            """.strip().split("\\s+", -1))
            .collect(Collectors.toMap(name -> name.toLowerCase(Locale.ROOT), name -> name));

    private PropertyNames() { }

    /** Follows the JavaBeans rule: {@code Destination} becomes {@code destination}, and {@code CCSID} stays. */
    public static String canonical(String name) {
        return name.isEmpty() || (name.length() > 1 && Character.isUpperCase(name.charAt(1))) ? name
                : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    /** Returns the known name that an unknown one was probably meant to be. */
    public static Optional<String> meantBy(String name) {
        return LIBERTY.containsValue(name) ? Optional.empty() : Spelling.closest(name, LIBERTY.values());
    }

    /** Liberty ignores the case of a whole name: {@code hostname} is {@code hostName}. */
    public static String onLiberty(String name) {
        return LIBERTY.getOrDefault(name.toLowerCase(Locale.ROOT), name);
    }
}
