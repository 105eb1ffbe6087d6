// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.common.property.InvalidPropertyException;
import java.util.Hashtable;
import java.util.Map;
import java.util.Optional;

/** Connects with the IBM MQ classes for Java, which can inquire about objects and pass message context. */
final class BaseConnections implements Client<MQQueueManager, MQException> {
    // IBM declares these names only in its deprecated MQC interface
    private static final String HEADER_COMPRESSION = "Header Compression Property";
    private static final String MESSAGE_COMPRESSION = "Message Compression Property";
    private static final String SHARING_CONVERSATIONS = "sharingConversations";

    /** The base classes' name for each JMS option that affects the connection. The rest concern JMS objects only. */
    private static final Map<String, String> KEYS = Map.ofEntries(
            Map.entry(WMQConstants.WMQ_APPLICATIONNAME, CMQC.APPNAME_PROPERTY),
            Map.entry(WMQConstants.USER_AUTHENTICATION_MQCSP, CMQC.USE_MQCSP_AUTHENTICATION_PROPERTY),
            Map.entry(WMQConstants.WMQ_QMGR_CCSID, CMQC.CCSID_PROPERTY),
            Map.entry(WMQConstants.WMQ_LOCAL_ADDRESS, CMQC.LOCAL_ADDRESS_PROPERTY),
            Map.entry(WMQConstants.WMQ_HEADER_COMP, HEADER_COMPRESSION),
            Map.entry(WMQConstants.WMQ_MSG_COMP, MESSAGE_COMPRESSION),
            Map.entry(WMQConstants.WMQ_SSL_CIPHER_SUITE, CMQC.SSL_CIPHER_SUITE_PROPERTY),
            Map.entry(WMQConstants.WMQ_SSL_PEER_NAME, CMQC.SSL_PEER_NAME_PROPERTY),
            Map.entry(WMQConstants.WMQ_SSL_FIPS_REQUIRED, CMQC.SSL_FIPS_REQUIRED_PROPERTY),
            Map.entry(WMQConstants.WMQ_SSL_KEY_RESETCOUNT, CMQC.SSL_RESET_COUNT_PROPERTY),
            Map.entry(WMQConstants.WMQ_SSL_SOCKET_FACTORY, CMQC.SSL_SOCKET_FACTORY_PROPERTY),
            Map.entry(WMQConstants.WMQ_SECURITY_EXIT, CMQC.CHANNEL_SECURITY_EXIT_PROPERTY),
            Map.entry(WMQConstants.WMQ_SECURITY_EXIT_INIT, CMQC.CHANNEL_SECURITY_EXIT_USER_DATA_PROPERTY),
            Map.entry(WMQConstants.WMQ_SEND_EXIT, CMQC.CHANNEL_SEND_EXIT_PROPERTY),
            Map.entry(WMQConstants.WMQ_SEND_EXIT_INIT, CMQC.CHANNEL_SEND_EXIT_USER_DATA_PROPERTY),
            Map.entry(WMQConstants.WMQ_RECEIVE_EXIT, CMQC.CHANNEL_RECEIVE_EXIT_PROPERTY),
            Map.entry(WMQConstants.WMQ_RECEIVE_EXIT_INIT, CMQC.CHANNEL_RECEIVE_EXIT_USER_DATA_PROPERTY));

    private final ConnectionConfig config;
    private final boolean identifies;
    private final Map<String, Object> options;
    private final Credentials credentials;

    private BaseConnections(ConnectionConfig config, boolean identifies) throws ConnectFailure {
        this.config = config;
        this.identifies = identifies;
        credentials = Credentials.of(config);
        try {
            options = config.clientOptions();
        } catch (InvalidPropertyException e) {
            throw ConnectFailure.invalid(e);
        }
    }

    static MQQueueManager open(ConnectionConfig config, String wanted, RefusedLogins logins) throws MQException {
        BaseConnections client = new BaseConnections(config, !wanted.isEmpty());
        return new Dialer<>(client, config, RoutePlan.of(config, client.tokenExit()), logins).connect(wanted);
    }

    private Optional<String> tokenExit() {
        return credentials.isToken() ? Optional.of(TokenExit.class.getName()) : Optional.empty();
    }

    @Override
    public Credentials credentials() {
        return credentials;
    }

    @Override
    public Reached<MQQueueManager> open(Route route) throws MQException {
        MQQueueManager manager;
        try {
            manager = credentials.isToken() ? connectWithToken(route) : connect(route);
        } catch (MQException e) {
            throw e.getReason() == CMQC.MQRC_NOT_AUTHORIZED ? ConnectFailure.refusedLogin(route, credentials)
                    : ConnectFailure.explain(e, route, config).map(MQException.class::cast).orElse(e);
        }
        return identifies ? identify(manager) : new Reached<>(manager, "", "");
    }

    private MQQueueManager connect(Route route) throws MQException {
        String name = config.get(ConnectionProperties.QUEUE_MANAGER);
        return route instanceof Route.Table table ? new MQQueueManager(name, properties(route), table.forClient())
                : new MQQueueManager(name, properties(route));
    }

    private MQQueueManager connectWithToken(Route route) throws MQException {
        MQQueueManager manager;
        boolean unsent;
        TokenExit.offer(credentials.secret());
        try {
            manager = connect(route);
        } finally {
            unsent = TokenExit.withdraw();
        }
        if (unsent) { // the connection would work as the JVM's user
            discard(manager);
            throw new ConnectFailure(CMQC.MQRC_CSP_ERROR, "IBM's classes for Java did not send the token of "
                    + "tokenFile. With ccdtURL, the table must be JSON and its entries must have no security exit");
        }
        return manager;
    }

    private Reached<MQQueueManager> identify(MQQueueManager manager) throws MQException {
        try {
            return new Reached<>(manager,
                    manager.getAttributeString(CMQC.MQCA_Q_MGR_IDENTIFIER, CMQC.MQ_Q_MGR_IDENTIFIER_LENGTH).trim(),
                    manager.getAttributeString(CMQC.MQCA_Q_MGR_NAME, CMQC.MQ_Q_MGR_NAME_LENGTH).trim());
        } catch (MQException e) {
            discard(manager);
            throw e;
        }
    }

    @Override
    public void discard(MQQueueManager manager) {
        try {
            manager.disconnect();
        } catch (MQException ignored) {
            // it holds no work
        }
    }

    @Override
    public MQException wrap(ConnectFailure failure) {
        return failure;
    }

    @Override
    public Class<MQException> exceptionType() {
        return MQException.class;
    }

    @SuppressWarnings("JdkObsolete") // the client's constructors take a Hashtable
    private Hashtable<String, Object> properties(Route route) {
        Hashtable<String, Object> properties = new Hashtable<>();
        properties.put(CMQC.TRANSPORT_PROPERTY, route instanceof Route.Bindings ? CMQC.TRANSPORT_MQSERIES_BINDINGS
                : CMQC.TRANSPORT_MQSERIES_CLIENT);
        if (route instanceof Route.Tcp tcp) {
            properties.put(CMQC.HOST_NAME_PROPERTY, tcp.listener().host());
            properties.put(CMQC.PORT_PROPERTY, tcp.listener().port());
            properties.put(CMQC.CHANNEL_PROPERTY, config.get(ConnectionProperties.CHANNEL));
            tokenExit().ifPresent(exit -> properties.put(CMQC.CHANNEL_SECURITY_EXIT_PROPERTY, exit));
        }
        if (!credentials.user().isEmpty()) {
            properties.put(CMQC.USER_ID_PROPERTY, credentials.user());
            properties.put(CMQC.PASSWORD_PROPERTY, credentials.secret());
        }
        options.forEach((key, value) -> {
            if (KEYS.containsKey(key)) {
                properties.put(KEYS.get(key), value);
            } else if (key.equals(WMQConstants.WMQ_SHARE_CONV_ALLOWED) && value.toString().equals("0")) {
                properties.put(SHARING_CONVERSATIONS, 1);
            }
        });
        return properties;
    }
}
