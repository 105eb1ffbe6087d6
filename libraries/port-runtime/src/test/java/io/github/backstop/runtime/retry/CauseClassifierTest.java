// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.microsoft.sqlserver.jdbc.SQLServerException;
import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.PortMode;
import java.net.BindException;
import java.net.ConnectException;
import java.net.SocketException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.xml.sax.SAXParseException;

class CauseClassifierTest {
    private static final CauseClassifier BUILT_IN = new CauseClassifier(Set.of(), Set.of(), false);

    private static Throwable wrapped(Throwable cause) {
        return new RuntimeException("container", new IllegalStateException("bean", cause));
    }

    static Stream<Arguments> causes() {
        SQLException batch = new SQLException("batch failed");
        batch.setNextException(new SQLException("terminating connection", "57P01"));
        return Stream.of(
                arguments(new ConnectException("Connection refused"), Blame.ENVIRONMENT),
                arguments(new BindException("a subclass"), Blame.ENVIRONMENT),
                arguments(new SQLException("closed", "08006"), Blame.ENVIRONMENT),
                arguments(batch, Blame.ENVIRONMENT),
                arguments(new SQLException("DB2 SQL Error", "57011", -904), Blame.ENVIRONMENT),
                arguments(new SQLException("[jcc] disconnected", "58009", -4499), Blame.ENVIRONMENT),
                arguments(new SQLException("a statement's protocol error", "58009", -30020), Blame.UNKNOWN),
                arguments(new SQLException("MariaDB's unknown error", "HY000", 1105), Blame.UNKNOWN),
                arguments(new SQLException("statement timeout", "57014"), Blame.UNKNOWN),
                arguments(new SQLException("ORA-00257: Archiver error", "64000", 257), Blame.ENVIRONMENT),
                arguments(new SQLException("ORA-12899: value too large", "72000", 12899), Blame.UNKNOWN),
                arguments(new SQLException("another vendor's 257", "HY000", 257), Blame.UNKNOWN),
                arguments(new SQLException("another vendor's 4060", "HY000", 4060), Blame.UNKNOWN),
                arguments(new SQLServerException(4060), Blame.ENVIRONMENT),
                arguments(new SQLServerException(2628), Blame.UNKNOWN),
                arguments(new SQLTransientConnectionException("pool timed out"), Blame.ENVIRONMENT),
                arguments(new SQLException("Error in allocating a connection. Cause: In-use"), Blame.ENVIRONMENT),
                arguments(new OutOfMemoryError("Java heap space"), Blame.ENVIRONMENT),
                arguments(new SAXParseException("cut", null, new SocketException("reset")), Blame.ENVIRONMENT),
                arguments(new SAXParseException("unclosed tag", null), Blame.MESSAGE),
                arguments(new SQLException("duplicate key", "23505"), Blame.MESSAGE),
                arguments(new NumberFormatException("For input string: MQRC_Q_FULL"), Blame.MESSAGE),
                arguments(new IllegalArgumentException("java.net.ConnectException"), Blame.UNKNOWN),
                arguments(new SQLException("deadlock", "40P01"), Blame.UNKNOWN),
                arguments(new NullPointerException(), Blame.UNKNOWN));
    }

    static Stream<Arguments> vendorsOutages() {
        return Stream.concat(Stream.of(1109, 1683, 1688, 1691, 1692, 12505, 12514, 12518, 12519, 12520, 12521, 12526,
                        12527).map(code -> new SQLException("ORA-" + code, "66000", code)),
                Stream.of(976, 978, 1105, 40197, 40501).map(SQLServerException::new))
                .map(cause -> arguments(cause, Blame.ENVIRONMENT));
    }

    @ParameterizedTest
    @MethodSource({"causes", "vendorsOutages"})
    void aCauseCountsAnywhereInTheChain(Throwable cause, Blame blame) {
        assertThat(BUILT_IN.classify(wrapped(cause), FailureCause.NONE)).isEqualTo(blame);
    }

    @ParameterizedTest
    @CsvSource({"900, true, ENVIRONMENT", "900, false, UNKNOWN", "0, true, UNKNOWN"})
    void likelyOutagesCountOnlyWhereAWrongGuessIsCorrected(String retryFor, boolean triesOthers, Blame expected) {
        CauseClassifier classifier = CauseClassifier.of(PortMode.requested(PortSettings.builder()
                .set("retryFor", retryFor, SettingSource.ADMIN_OBJECT).build()), triesOthers);

        assertThat(classifier.classify(wrapped(new SQLException("read-only", "25006")), FailureCause.NONE))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"jakarta.ws.rs.ServerErrorException, HTTP 502 Bad Gateway, ENVIRONMENT",
        "jakarta.ws.rs.WebApplicationException, 'Unknown error, status code 504', ENVIRONMENT",
        "org.springframework.web.client.HttpServerErrorException$GatewayTimeout, 504, ENVIRONMENT",
        "org.springframework.web.reactive.function.client.WebClientResponseException$BadGateway, 502, ENVIRONMENT",
        "jakarta.ws.rs.ServerErrorException, HTTP 501 for the order HTTP 502, UNKNOWN",
        "java.lang.IllegalStateException, HTTP 502, UNKNOWN"})
    void aGatewaysErrorIsALikelyOutage(String exception, String text, Blame expected) {
        assertThat(new CauseClassifier(Set.of(), Set.of(), true).classify(null, new FailureCause(exception, text, "")))
                .isEqualTo(expected);
    }

    @Test
    void theAdministratorsListsComeFirst() {
        CauseClassifier classifier = new CauseClassifier(Set.of("java.lang.IllegalArgumentException"),
                Set.of("java.io.IOException"), false);
        assertThat(classifier.classify(wrapped(new NumberFormatException()), FailureCause.NONE))
                .isEqualTo(Blame.ENVIRONMENT);
        assertThat(classifier.classify(wrapped(new ConnectException()), FailureCause.NONE)).isEqualTo(Blame.POISON);
    }

    @Test
    void theyCanNameAStateOrAVendorCode() {
        CauseClassifier classifier = CauseClassifier.of(PortMode.requested(PortSettings.builder()
                .set("outageExceptions", "state:23514", SettingSource.ADMIN_OBJECT)
                .set("poisonExceptions", "code:-302, shop.BadOrder", SettingSource.ADMIN_OBJECT).build()), false);

        assertThat(Stream.of(new SQLException("no partition", "23514"), new SQLException("too long", "22001", -302),
                new SQLException("duplicate", "23505", 302)).map(cause -> classifier.classify(wrapped(cause),
                        FailureCause.NONE))).containsExactly(Blame.ENVIRONMENT, Blame.POISON, Blame.MESSAGE);
        assertThatThrownBy(() -> PortSettings.builder().set("outageExceptions", "57011", SettingSource.ADMIN_OBJECT))
                .hasMessageContaining("state:57011");
    }

    @Test
    void theInterceptorsReportServesWhereTheContainerThrowsNothing() {
        assertThat(BUILT_IN.classify(null, FailureCause.NONE)).isEqualTo(Blame.UNKNOWN);
        assertThat(BUILT_IN.classify(null, new FailureCause("shop.OrderException",
                "no; caused by java.net.ConnectException: refused", ""))).isEqualTo(Blame.ENVIRONMENT);
    }

    @Test
    void springsAndJackson3sCausesAreKnown() {
        assertThat(Stream.of("org.springframework.web.client.HttpServerErrorException$ServiceUnavailable",
                "tools.jackson.core.JacksonException",
                "org.springframework.messaging.handler.annotation.support.MethodArgumentNotValidException")
                .map(name -> BUILT_IN.classify(null, new FailureCause(name, "", ""))))
                .containsExactly(Blame.ENVIRONMENT, Blame.MESSAGE, Blame.MESSAGE);
    }

    /** After a restart of the database each connection of the pool fails once so, and the SQL state is dropped. */
    @Test
    void aPooledConnectionThatWildFlyCannotEnlistIsNotTheMessagesFault() {
        assertThat(BUILT_IN.classify(null, new FailureCause("jakarta.resource.ResourceException",
                "IJ000461: Could not enlist in transaction on entering meta-aware object", "")))
                .isEqualTo(Blame.ENVIRONMENT);
    }

    @Test
    void theInterceptorsTextIsNotSearchedWhenTheExceptionItselfIsAtHand() {
        Throwable thrown = new IllegalArgumentException("java.net.ConnectException");
        assertThat(BUILT_IN.classify(wrapped(thrown), FailureCause.of(thrown))).isEqualTo(Blame.UNKNOWN);
        assertThat(BUILT_IN.classify(new RuntimeException(), FailureCause.of(thrown))).isEqualTo(Blame.ENVIRONMENT);
    }

    /** Keeps its cause as a JMSException does, and cannot tell its message. */
    public static final class Linking extends Exception {
        private static final long serialVersionUID = 1L;

        public Exception getLinkedException() {
            return new ConnectException();
        }

        @Override
        public String getMessage() {
            throw new IllegalStateException("no resource bundle");
        }
    }

    @Test
    void aLinkedExceptionCountsEvenBehindAFaultyOne() {
        assertThat(BUILT_IN.classify(new Linking(), FailureCause.NONE)).isEqualTo(Blame.ENVIRONMENT);
    }

    @Test
    void aChainThatLeadsBackToItselfEnds() {
        Exception first = new Exception();
        first.initCause(new Exception(first));
        assertThat(BUILT_IN.classify(first, FailureCause.NONE)).isEqualTo(Blame.UNKNOWN);
    }
}
