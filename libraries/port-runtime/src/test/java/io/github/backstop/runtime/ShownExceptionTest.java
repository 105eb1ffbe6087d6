// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.runtime.support.PortFixture;
import java.io.IOException;
import java.net.ConnectException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** The class in a port's status goes to a chat, which must get nothing of an exception's message. */
class ShownExceptionTest {

    private static String classInStatus(Throwable thrown) {
        PortFixture fixture = new PortFixture("maximumRetries", "1").open();
        fixture.deliver("ID:01", 1, DeliveryOutcome.ROLLED_BACK, thrown);
        return fixture.port.health().status().get("exception");
    }

    @Test
    void itIsThatOfTheShortCause() {
        assertThat(classInStatus(new IllegalStateException("late", new IOException())))
                .isEqualTo("java.io.IOException");
        assertThat(classInStatus(new SQLException("db:5432 refused", new ConnectException("refused"))))
                .isEqualTo("java.sql.SQLException");
        assertThat(classInStatus(null)).isEmpty();
    }

    @Test
    void aBeanThatCannotBeCreatedHasOneToo() {
        PortFixture fixture = new PortFixture().open();
        fixture.delegate.lastLife().beanUnavailable("orders", new NoClassDefFoundError("shop/Rates"));

        assertThat(fixture.port.health().status()).containsEntry("exception", "java.lang.NoClassDefFoundError");
    }

    @Test
    void theTextOfABeanThatCannotBeCreatedHasAFieldOfItsOwn() {
        PortFixture fixture = new PortFixture().open();
        fixture.delegate.lastLife().beanUnavailable("orders", new IllegalStateException("of Ms Adams"));

        assertThat(fixture.port.history().get(0).text()).contains("IllegalStateException at ").doesNotContain("Adams");
        assertThat(fixture.port.history().get(0).detail()).contains("of Ms Adams");
        assertThat(fixture.port.health().status().get("plainProblem")).contains("no delivery").doesNotContain("Adams");
        assertThat(fixture.port.health().status().get("cause")).contains("of Ms Adams");
        assertThat(fixture.port.health().problem()).contains("of Ms Adams");
    }
}
