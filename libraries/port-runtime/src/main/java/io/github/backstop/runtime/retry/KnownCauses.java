// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.platform.PrivateName;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The exceptions that by themselves indicate an outage or a bad message. docs/reference/retries.md lists them. */
final class KnownCauses {
    private static final Set<String> OUTAGES = Set.of(
            "java.net.SocketException", "java.net.ConnectException", "java.net.NoRouteToHostException",
            "java.net.UnknownHostException", "java.net.SocketTimeoutException", "java.net.http.HttpTimeoutException",
            "java.net.http.HttpConnectTimeoutException", "java.nio.channels.UnresolvedAddressException",
            "java.rmi.ConnectException", "java.rmi.ConnectIOException", "java.lang.OutOfMemoryError",
            "java.sql.SQLTransientConnectionException", "java.sql.SQLNonTransientConnectionException",
            "java.sql.SQLRecoverableException",
            "javax.naming.CommunicationException", "javax.naming.ServiceUnavailableException",
            "jakarta.jms.ResourceAllocationException", "jakarta.jms.ResourceAllocationRuntimeException",
            "jakarta.resource.spi.CommException", "jakarta.resource.spi.ResourceAllocationException",
            "jakarta.ws.rs.ServiceUnavailableException",
            PrivateName.PAYARA_EMPTY_POOL.className(),
            "com.ibm.websphere.ce.cm.ConnectionWaitTimeoutException",
            "com.ibm.websphere.ce.j2c.ConnectionWaitTimeoutException",
            "com.ibm.websphere.ce.cm.StaleConnectionException",
            "org.hibernate.exception.JDBCConnectionException",
            "org.springframework.dao.DataAccessResourceFailureException",
            "org.springframework.jdbc.CannotGetJdbcConnectionException",
            "org.springframework.web.client.HttpServerErrorException$ServiceUnavailable",
            "org.springframework.web.reactive.function.client.WebClientResponseException$ServiceUnavailable",
            "org.apache.http.conn.ConnectTimeoutException", "org.apache.http.NoHttpResponseException",
            "org.apache.hc.core5.http.NoHttpResponseException",
            "org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException",
            "io.github.resilience4j.circuitbreaker.CallNotPermittedException");

    private static final Set<String> MESSAGE_FAULTS = Set.of(
            "java.lang.NumberFormatException", "java.lang.ClassCastException", "java.text.ParseException",
            "java.time.format.DateTimeParseException", "java.nio.charset.CharacterCodingException",
            "java.io.ObjectStreamException",
            "java.sql.SQLIntegrityConstraintViolationException", "java.sql.SQLDataException",
            "org.xml.sax.SAXParseException", "javax.xml.stream.XMLStreamException",
            "jakarta.xml.bind.UnmarshalException", "jakarta.json.stream.JsonParsingException",
            "jakarta.json.bind.JsonbException", "com.fasterxml.jackson.core.JsonProcessingException",
            "tools.jackson.core.JacksonException",
            "org.springframework.jms.support.converter.MessageConversionException",
            "org.springframework.messaging.converter.MessageConversionException",
            "org.springframework.messaging.handler.annotation.support.MethodArgumentNotValidException",
            "com.google.gson.JsonParseException", "org.json.JSONException",
            "jakarta.jms.MessageFormatException", "jakarta.jms.MessageFormatRuntimeException",
            "jakarta.jms.MessageEOFException", "jakarta.validation.ConstraintViolationException",
            "jakarta.persistence.EntityExistsException", "org.hibernate.exception.ConstraintViolationException",
            "org.springframework.dao.DataIntegrityViolationException");

    /**
     * A connection exception; PostgreSQL's lack of resources, shutdown and start; and Db2's unavailable resource,
     * stopped database manager and inaccessible table space. Timeouts in class 57 can be one message's fault.
     */
    private static final Pattern OUTAGE_STATE = Pattern.compile("08...|53...|57P0[1-3]|57011|57019|55032|55039");
    /** Archiver stuck, not open, full table space, listener refuses, read-only, connection closed, password expired. */
    private static final Set<Integer> ORACLE_OUTAGES = Set.of(257, 1109, 1653, 1654, 1683, 1688, 1691, 1692, 12505,
            12514, 12516, 12518, 12519, 12520, 12521, 12526, 12527, 12528, 16000, 17800, 28001);
    /** Unavailable, busy or read-only, shutdown, log or filegroup full. The driver gives them no state of their own. */
    private static final Set<Integer> SQL_SERVER_OUTAGES = Set.of(976, 978, 983, 1105, 3906, 4060, 6005, 9002, 40197,
            40501, 40613);
    private static final String SQL_SERVER = "com.microsoft.sqlserver.jdbc.SQLServerException";
    /** Db2's driver has lost its connection. Its other states for this code are in class 08. */
    private static final int DB2_DISCONNECTED = -4499;
    private static final String DB2_PROTOCOL_STATE = "58009";
    /** A data exception, or an integrity constraint violation. */
    private static final Pattern FAULT_STATE = Pattern.compile("2[23]...");

    /** Only these exceptions' texts are read. Others may quote a message, which can say anything. */
    private static final Pattern REPORTS_BY_TEXT = Pattern.compile(
            "com\\.ibm\\.mq\\..*|jakarta\\.jms\\.JMS(Runtime)?Exception|jakarta\\.resource\\.ResourceException");
    /**
     * IBM MQ's reasons for a full or unreachable destination, and WildFly's codes for a pool without a connection or
     * with a dead one.
     */
    private static final Pattern OUTAGE_TEXT = Pattern.compile("\\b(MQRC_(Q_FULL|PUT_INHIBITED|Q_SPACE_NOT_AVAILABLE"
            + "|STORAGE_MEDIUM_FULL|STORAGE_NOT_AVAILABLE|RESOURCE_PROBLEM|CONNECTION_BROKEN|Q_MGR_NOT_AVAILABLE"
            + "|Q_MGR_QUIESCING|Q_MGR_STOPPING|HOST_NOT_AVAILABLE|CHANNEL_NOT_AVAILABLE|MAX_CONNS_LIMIT_REACHED)"
            + "|IJ000453|IJ000461|IJ000655)\\b");
    /** Payara's data sources say this, without a state or a cause of their own. */
    private static final String PAYARA_POOL = "Error in allocating a connection";

    private static final Pattern SPRING_GATEWAY = Pattern.compile("org\\.springframework\\.web\\..*"
            + "\\.(HttpServerError|WebClientResponse)Exception\\$(BadGateway|GatewayTimeout)");
    /** Jakarta REST has no class for these statuses. The second text is that of MicroProfile's client. */
    private static final Set<String> REST_ERRORS = Set.of("jakarta.ws.rs.WebApplicationException",
            "jakarta.ws.rs.ServerErrorException");
    private static final Pattern GATEWAY_TEXT = Pattern.compile("(HTTP|Unknown error, status code) 50[24]\\b");
    private static final String READ_ONLY_STATE = "25006";

    private KnownCauses() { }

    /** @param classes the exception's class and its superclasses */
    static boolean isOutage(List<String> classes, String message, String sqlState, int vendorCode) {
        return classes.stream().anyMatch(OUTAGES::contains) || OUTAGE_STATE.matcher(sqlState).matches()
                || (ORACLE_OUTAGES.contains(vendorCode) && message.contains("ORA-"))
                || (vendorCode == DB2_DISCONNECTED && sqlState.equals(DB2_PROTOCOL_STATE))
                || (SQL_SERVER_OUTAGES.contains(vendorCode) && classes.contains(SQL_SERVER))
                || (classes.contains(SQLException.class.getName()) && message.startsWith(PAYARA_POOL))
                || (classes.stream().anyMatch(REPORTS_BY_TEXT.asMatchPredicate())
                        && OUTAGE_TEXT.matcher(message).find());
    }

    /** Returns whether this is HTTP 502 or 504, or a read-only database. One message can cause those too. */
    static boolean isLikelyOutage(List<String> classes, String message, String sqlState) {
        return sqlState.equals(READ_ONLY_STATE) || classes.stream().anyMatch(SPRING_GATEWAY.asMatchPredicate())
                || (classes.stream().anyMatch(REST_ERRORS::contains) && GATEWAY_TEXT.matcher(message).lookingAt());
    }

    static boolean isMessageFault(List<String> classes, String sqlState) {
        return classes.stream().anyMatch(MESSAGE_FAULTS::contains) || FAULT_STATE.matcher(sqlState).matches();
    }
}
