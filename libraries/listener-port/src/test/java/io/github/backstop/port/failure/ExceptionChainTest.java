// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExceptionChainTest {

    private static final List<String> CONTAINER = List.of("jdk.internal.reflect.NativeMethodAccessorImpl",
            "java.lang.reflect.Method", "io.github.backstop.ejb.DeliveryFailureInterceptor",
            "com.sun.ejb.containers.BaseContainer", "com.acme.OrderBean$$$endpoint1",
            "io.github.backstop.ra.overlay.BeanCall", "io.github.backstop.ra.overlay.ObservedDelivery",
            "io.github.backstop.ra.overlay.ObservedEndpoint", "com.vendor.WrappedAdapter");

    private final Throwable sql = at(new SQLException("duplicate key"), "org.postgresql.core.Executor",
            "org.postgresql.jdbc.Statement", "net.library.Mapper", "com.acme.db.Ledger", "com.acme.OrderBean");
    private final Throwable booking = at(new RuntimeException("could not book ORD-1", sql), "com.acme.OrderBean");
    private final Throwable wrapped = at(new IllegalStateException("system exception", booking));

    private static Throwable at(Throwable thrown, String... classes) {
        thrown.setStackTrace(Stream.concat(Stream.of(classes), CONTAINER.stream())
                .map(name -> new StackTraceElement("deployment.shop.ear", null, null, name, "run", "X.java", 1))
                .toArray(StackTraceElement[]::new));
        return thrown;
    }

    @Test
    void keepsTheApplicationsExceptionsAndFramesOnly() {
        assertThat(ExceptionChain.of(wrapped).trace()).isEqualTo("""
                java.lang.RuntimeException: could not book ORD-1
                \tat com.acme.OrderBean.run(X.java:1)
                Caused by: java.sql.SQLException: duplicate key
                \tat org.postgresql.core.Executor.run(X.java:1)
                \tat net.library.Mapper.run(X.java:1)
                \tat com.acme.db.Ledger.run(X.java:1)
                \tat com.acme.OrderBean.run(X.java:1)""");
    }

    @Test
    void theLogLineKeepsTheOrderNumber() {
        assertThat(FailureCause.of(wrapped).line()).isEqualTo("java.sql.SQLException: duplicate key at "
                + "org.postgresql.core.Executor.run(X.java:1); wrapped in java.lang.RuntimeException: "
                + "could not book ORD-1");
    }

    @Test
    void prefersAFrameOfTheBeansOrganisationToAnUnknownLibrary() {
        assertThat(ExceptionChain.of(wrapped).applicationFrame("com.acme.mdb.OrderBean")).startsWith("com.acme.db.");
        assertThat(ExceptionChain.of(wrapped).applicationFrame("other.Bean")).startsWith("net.library.");
    }

    @Test
    void theInterceptorsReportGetsTheSameChain() {
        FailureCause reported = new FailureCause("java.lang.RuntimeException", "could not book ORD-1; caused by x", "");

        assertThat(reported.withChainOf(wrapped).chain()).isEqualTo(ExceptionChain.of(wrapped));
        assertThat(reported.withChainOf(wrapped).text()).containsOnlyOnce("ORD-1").doesNotContain("reflect");
        assertThat(reported.withChainOf(null).chain().summary()).contains("ORD-1");
    }

    /** A class reaches metrics and viewers, so a word of the text must not pass for one. */
    @Test
    void onlyWhatIsWrittenAsAClassIsACauseInTheInterceptorsReport() {
        for (String cause : List.of("ana.lima", "10.0.0.7", "order.xml: line 3", "shop.NoStock: sold out")) {
            FailureCause reported = new FailureCause("shop.Refusal", "refused; caused by " + cause, "");

            assertThat(RootCauses.of(null, reported, FailureCause.NONE).exceptionClass()).as(cause)
                    .isEqualTo(cause.startsWith("shop.") ? "shop.NoStock" : "shop.Refusal");
        }
    }

    @Test
    void aHugeChainKeepsBothEnds() {
        Throwable thrown = sql;
        for (int i = 0; i < 30; i++) {
            thrown = at(new RuntimeException("level " + i + "x".repeat(100_000), thrown), "com.acme.Layer");
        }

        assertThat(ExceptionChain.of(thrown).trace()).hasSizeLessThan(6100).contains("level 29", "duplicate key");
    }

    @Test
    void survivesAnExceptionWhoseMessageThrows() {
        Throwable broken = new IllegalStateException() {
            @Override
            public String getMessage() {
                throw new UnsupportedOperationException();
            }
        };

        assertThat(FailureCause.of(broken).message()).contains("getMessage threw");
    }

    @Test
    void dropsAWrapperThatBorrowedTheStackOfItsCause() {
        Throwable liberty = at(new IllegalStateException("See nested exception", booking), "com.acme.OrderBean");

        assertThat(ExceptionChain.of(liberty)).isEqualTo(ExceptionChain.of(booking));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x"})
    void noCutSplitsACharacter(String shift) {
        String emoji = shift + "😀".repeat(4000);
        Throwable thrown = at(new IllegalStateException(emoji, at(new IllegalStateException(emoji + "!"),
                "com.acme.Stock")), "com.acme.OrderBean");
        FailureCause cause = FailureCause.of(thrown);

        assertThat(List.of(cause.message(), cause.text(), cause.chain().summary(), cause.chain().trace()))
                .allSatisfy(text -> assertThat(text).contains("😀...").doesNotContain("\ufffd")
                        .matches(StandardCharsets.UTF_8.newEncoder()::canEncode));
    }
}
