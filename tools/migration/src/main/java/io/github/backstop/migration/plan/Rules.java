// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import static io.github.backstop.migration.plan.Rule.carry;
import static io.github.backstop.migration.plan.Rule.expect;

import io.github.backstop.description.application.Origin;
import java.util.List;
import java.util.stream.Stream;

/** The attributes that translate one by one, and WebSphere's defaults. Some defaults differ between its versions. */
final class Rules {
    static final List<Rule> CONNECTION = List.of(
            carry("CCSID").unless("819", "0"),
            carry("applicationName", "APPNAME"),
            carry("localAddress"),
            carry("providerVersion").unless("unspecified"),
            carry("failIfQuiesce").unless("true"),
            carry("shareConvAllowed", "SHARECONVALLOWED").unless("YES", "true").map("NO", "false"),
            carry("headerCompression", "compressHeaders").unless("NONE"),
            carry("messageCompression", "compressPayload").unless("NONE"),
            carry("securityExit", "secExit"),
            carry("sendExit"),
            carry("sendExitInit", "sendExitInitData"),
            carry("receiveExit", "rcvExit"),
            carry("receiveExitInit", "rcvExitInitData"),
            carry("sslCipherSuite", "SSLCIPHERSUITE"),
            carry("sslPeerName"),
            carry("sslResetCount").unless("0"),
            carry("sslFipsRequired").unless("false"),
            carry("sslSocketFactory"),
            carry("temporaryModel", "tempModel").unless("SYSTEM.DEFAULT.MODEL.QUEUE"),
            carry("tempQPrefix", "tempQueuePrefix"),
            carry("tempTopicPrefix"),
            carry("targetClientMatching", "replyWithRFH2").unless("AS_REPLY_DEST", "true").map("ALWAYS", "false"),
            carry("sendCheckCount", "SENDCHECKCOUNT").unless("0"),
            carry("cloneSupport").unless("false", "DISABLED").map("true", "ENABLED"),
            carry("wildcardFormat").unless("topicWildcards", "TOPIC").map("characterWildcards", "CHAR"),
            carry("pollingInterval").unless("5000"),
            carry("rescanInterval").unless("5000"),
            carry("messageBatchSize", "maxBatchSize").unless("10"),
            expect("clientReconnectOptions", "DISABLED"),
            expect("clientReconnectTimeout", "1800"),
            expect("authMechanismPreference", "BASIC_PASSWORD"),
            expect("mapping.mappingConfigAlias", "DefaultPrincipalMapping"),
            expect("manageCachedHandles", "false"),
            expect("logMissingTransactionContext", "true", "false"),
            expect("diagnoseConnectionUsage", "false"),
            expect("useConnectionPooling", "true"),
            expect("inheritRRSContext", "false"),
            expect("qmgrType", "QMGR"),
            expect("wmqServerSvrconnChannel", "SYSTEM.DEF.SVRCONN"),
            expect("directAuth", "BASIC"),
            expect("multicast", "DISABLED"),
            expect("proxyPort", "0", "443"));

    /** Queued publish/subscribe, which IBM's client uses only with {@code providerVersion=6}. */
    static final List<Rule> BROKER = List.of(
            carry("brokerControlQueue").unless("SYSTEM.BROKER.CONTROL.QUEUE"),
            carry("brokerQueueManager"),
            carry("brokerPubQueue").unless("SYSTEM.BROKER.DEFAULT.STREAM"),
            carry("brokerSubQueue").unless("SYSTEM.JMS.ND.SUBSCRIBER.QUEUE"),
            carry("brokerCCSubQueue", "brokerCCSubQ").unless("SYSTEM.JMS.ND.CC.SUBSCRIBER.QUEUE"),
            carry("brokerVersion").unless("MA0C", "BASIC", "1", "unspecified").map("MQSI", "2").map("ADVANCED", "2"),
            carry("messageSelection", "msgSelection").unless("CLIENT"),
            carry("cleanupLevel", "pubSubCleanup").unless("SAFE"),
            carry("cleanupInterval", "pubSubCleanupInterval").unless("3600000"),
            carry("pubAckInterval", "publishAckInterval").unless("25"),
            carry("sparseSubscriptions").unless("false"),
            carry("statusRefreshInterval", "statRefreshInterval").unless("60000"),
            carry("subscriptionStore", "substore").unless("MIGRATE"));

    static final List<Rule> POOLS = Stream.of("connectionPool.", "sessionPool.").flatMap(pool -> Stream.of(
            expect(pool + "maxConnections", "10"),
            expect(pool + "minConnections", "0", "1"),
            expect(pool + "connectionTimeout", "180"),
            expect(pool + "reapTime", "180"),
            expect(pool + "unusedTimeout", "1800"),
            expect(pool + "agedTimeout", "0"),
            expect(pool + "purgePolicy", "EntirePool"),
            expect(pool + "numberOfSharedPoolPartitions", "0"),
            expect(pool + "numberOfUnsharedPoolPartitions", "0"),
            expect(pool + "numberOfFreePoolPartitions", "0"),
            expect(pool + "freePoolDistributionTableSize", "0"),
            expect(pool + "surgeThreshold", "-1"),
            expect(pool + "surgeCreationInterval", "0"),
            expect(pool + "testConnection", "false"),
            expect(pool + "testConnectionInterval", "0"),
            expect(pool + "stuckTimerTime", "0"),
            expect(pool + "stuckTime", "0"),
            expect(pool + "stuckThreshold", "0"))).toList();

    /** In the spellings of both the XML and the command line. */
    private static final List<Rule> WILDFLY_POOL = List.of(
            expect("security-application", "false"),
            expect("elytron-enabled", "false"),
            expect("recovery-elytron-enabled", "false"),
            expect("connectable", "false"),
            expect("enlistment-trace", "false"),
            expect("fair", "true"),
            expect("connectionPool.pool-fair", "true"),
            expect("connectionPool.pool-use-strict-min", "false"),
            expect("flush-strategy", "FailingConnectionOnly"),
            expect("interleaving", "false"),
            expect("connectionPool.no-tx-separate-pools", "false"),
            expect("connectionPool.no-tx-separate-pool", "false"),
            expect("pad-xid", "false"),
            expect("wrap-xa-resource", "true"),
            expect("blocking-timeout-millis", "30000"),
            expect("blocking-timeout-wait-millis", "30000"),
            expect("idle-timeout-minutes", "30"),
            expect("allocation-retry", "0"),
            expect("background-validation", "false"),
            expect("use-fast-fail", "false"));

    private static final List<Rule> LIBERTY_POOL = List.of(
            expect("connectionPool.minPoolSize", "0"),
            expect("connectionPool.connectionTimeout", "30", "30s"),
            expect("connectionPool.reapTime", "180", "180s", "3m"),
            expect("connectionPool.maxIdleTime", "1800", "1800s", "30m"),
            expect("connectionPool.agedTimeout", "-1"),
            expect("connectionPool.purgePolicy", "EntirePool"),
            expect("connectionPool.enableSharingForDirectLookups", "true"));

    static final List<Rule> DATA_SOURCE = List.of(
            expect("provider.xa", "false"),
            expect("provider.isolatedClassLoader", "false"),
            expect("statementCacheSize", "10"),
            expect("authMechanismPreference", "BASIC_PASSWORD"),
            expect("mapping.mappingConfigAlias", "DefaultPrincipalMapping"),
            expect("manageCachedHandles", "false"),
            expect("logMissingTransactionContext", "true", "false"),
            expect("diagnoseConnectionUsage", "false"));

    /** What WebSphere sets on the connection and Backstop on the port. */
    static final List<Rule> RETENTION = List.of(
            carry("messageRetention", "msgRetention").unless("true", "YES").map("NO", "false"));

    static final List<Rule> DESTINATION = List.of(
            carry("targetClient").unless("JMS"),
            carry("CCSID").unless("0", "1208"),
            carry("persistence").unless("APPLICATION_DEFINED").map("QUEUE_DEFINED", "QDEF").map("PERSISTENT", "PERS")
                    .map("NONPERSISTENT", "NON").map("HIGH", "HIGH"),
            carry("priority").unless("APPLICATION_DEFINED").map("QUEUE_DEFINED", "QDEF"),
            carry("expiry").unless("APPLICATION_DEFINED").map("UNLIMITED", "UNLIM"),
            carry("putAsyncAllowed", "sendAsync").unless("QUEUE_DEFINED").map("YES", "ENABLED").map("NO", "DISABLED"),
            carry("readAheadAllowed", "readAhead").unless("QUEUE_DEFINED").map("YES", "ENABLED").map("NO", "DISABLED"),
            carry("readAheadClosePolicy", "readAheadClose").unless("DELIVERALL").map("DELIVERCURRENT", "CURRENT"),
            carry("receiveCCSID", "RECEIVECCSID").unless("0", "1208"),
            carry("receiveConversion", "receiveConvert", "RECEIVECONVERSION").unless("LOCAL", "CLIENT_MSG"),
            carry("failIfQuiesce").unless("true"),
            expect("queueManagerPort", "0"));

    /** The destination properties of IBM's adapter, which Backstop takes as they are. */
    static final List<Rule> ADAPTER_DESTINATION = Stream.of("targetClient", "CCSID", "encoding", "persistence",
            "priority", "expiry", "failIfQuiesce", "putAsyncAllowed", "readAheadAllowed", "readAheadClosePolicy",
            "receiveCCSID", "receiveConversion", "arbitraryProperties").map(Rule::carry).toList();

    static final List<Rule> QUEUE = List.of(carry("baseQueueName"), carry("baseQueueManagerName"));

    static final List<Rule> TOPIC = List.of(
            carry("baseTopicName"),
            carry("brokerDurSubQueue").unless("SYSTEM.JMS.D.SUBSCRIBER.QUEUE"),
            carry("brokerCCDurSubQueue").unless("SYSTEM.JMS.D.CC.SUBSCRIBER.QUEUE"),
            carry("brokerPubQueue").unless("SYSTEM.BROKER.DEFAULT.STREAM"),
            carry("brokerPubQueueManager", "brokerPubQmgr"),
            carry("brokerVersion").unless("V1").map("V2", "2"),
            expect("multicast", "AS_CF", "DISABLED"));

    /** Destination properties that the adapter takes only within {@code arbitraryProperties}. */
    static final List<Rule> ARBITRARY = List.of(
            carry("wildcardFormat").unless("topicWildcards", "TOPIC").map("characterWildcards", "CHAR"),
            carry("MDREAD", "mqmdReadEnabled").unless("false", "NO").map("true", "YES"),
            carry("MDWRITE", "mqmdWriteEnabled").unless("false", "NO").map("true", "YES"),
            carry("MDMSGCTX", "mqmdMessageContext").unless("DEFAULT").map("SET_ALL_CONTEXT", "SET_ALL_CONTEXT")
                    .map("SET_IDENTITY_CONTEXT", "SET_IDENTITY_CONTEXT"),
            carry("MSGBODY", "messageBody").unless("UNSPECIFIED").map("MQ", "MQ").map("JMS", "JMS"),
            carry("REPLYTOSTYLE", "replyToStyle").unless("DEFAULT").map("MQMD", "MQMD").map("RFH2", "RFH2"));

    /** Properties of an activation specification that stay activation properties. */
    static final List<Rule> ACTIVATION = List.of(
            carry("messageSelector"),
            carry("acknowledgeMode").unless("1", "Auto-acknowledge").map("3", "Dups-ok-acknowledge"),
            carry("subscriptionDurability").unless("NonDurable"),
            carry("subscriptionName"),
            carry("sharedSubscription").unless("false"),
            carry("startTimeout").unless("10000"),
            carry("nonASFTimeout").unless("0"),
            carry("nonASFRollbackEnabled").unless("false"),
            expect("poolTimeout", "300000"),
            expect("readAheadAllowed", "DESTINATION"),
            expect("readAheadClosePolicy", "ALL"),
            carry("receiveCCSID").unless("0", "1208"),
            carry("receiveConversion").unless("CLIENT_MSG"),
            expect("brokerCCDurSubQueue", "SYSTEM.JMS.D.CC.SUBSCRIBER.QUEUE"),
            expect("maxSequentialDeliveryFailures", "-1"),
            expect("provider.connectionConcurrency", "1", "5"),
            expect("provider.maxConnections", "10", "50", "2147483647"),
            expect("provider.startupRetryCount", "0"),
            expect("provider.startupRetryInterval", "30000"),
            expect("provider.logWriterEnabled", "true"),
            expect("provider.supportMQExtensions", "false"),
            expect("provider.timestampsEnabled", "true"),
            expect("provider.traceEnabled", "false"),
            expect("provider.traceLevel", "3"));

    static final List<Rule> LISTENER_SERVICE = List.of(
            expect("enable", "true", "false"),
            expect("mqJMSPoolingTimeout", "300000", "300"),
            expect("mqJMSPoolingThreshold", "10"),
            expect("threadPool.name", "Message.Listener.Pool"),
            expect("threadPool.minimumSize", "10"),
            expect("threadPool.maximumSize", "50"),
            expect("threadPool.inactivityTimeout", "3500"),
            expect("threadPool.isGrowable", "false"));

    private Rules() { }

    /** Returns the pool settings that need no finding, because they have the old server's defaults. */
    static List<Rule> poolDefaults(Origin.Type origin) {
        return switch (origin) {
            case WILDFLY -> WILDFLY_POOL;
            case LIBERTY -> LIBERTY_POOL;
            case CELL, ARCHIVE -> POOLS;
        };
    }
}
