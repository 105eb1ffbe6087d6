// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.check.Finding;
import io.github.backstop.ra.sending.UncommittedSends;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which sends of a transacted session count as never committed, and for how long. */
class UncommittedSendsTest extends OutboundFixture {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);

    private final ClassLoader original = Thread.currentThread().getContextClassLoader();
    private final String application = "shop-" + UUID.randomUUID();
    private Instant began;

    @BeforeEach
    void enter() {
        Thread.currentThread().setContextClassLoader(new URLClassLoader(application, new URL[0], original));
        began = Instant.now();
    }

    @AfterEach
    void leave() {
        Thread.currentThread().setContextClassLoader(original);
    }

    @Test
    void aSessionThatIsNeverClosedCountsUntilItCommits() throws Exception {
        Session session = transacted();
        send(session, "first");
        send(session, "second");

        assertThat(findingsAt(began)).as("a commit may be on its way").isEmpty();
        assertThat(findingsIn(MINUTE)).singleElement().asString().contains("2 messages");
        session.commit();
        assertThat(findingsIn(HOUR)).isEmpty();
    }

    @Test
    void aJobThatHasCommittedBeforeGetsMoreTime() throws Exception {
        try (Session session = transacted()) {
            send(session, "first");
            session.commit();
            send(session, "second");

            assertThat(findingsAt(began.plus(MINUTE))).isEmpty();
            assertThat(findingsIn(HOUR)).singleElement().asString().contains("1 message ");
        }
        assertThat(findingsAt(began)).as("it has forgotten its last commit").hasSize(1);
    }

    @Test
    void aSessionThatTheApplicationHasDroppedCountsAtOnce() throws Exception {
        send(transacted(), "dropped");
        container.last().cleanup(); // as Liberty does at the end of a method

        await().until(() -> {
            System.gc();
            return findingsAt(began).size() == 1;
        });
    }

    @Test
    void aLossIsReportedForADay() throws Exception {
        Session session = transacted();
        send(session, "lost");
        assertThatThrownBy(session::close).hasMessageContaining("never committed");

        assertThat(findingsIn(Duration.ofHours(23))).hasSize(1);
        assertThat(findingsIn(Duration.ofHours(25))).isEmpty();
    }

    @Test
    void sendsThatTheApplicationKnowsAboutDoNotCount() throws Exception {
        try (Session session = transacted()) {
            send(session, "withdrawn");
            session.rollback();
        }
        try (Session session = transacted()) {
            send(session, "given up");
            assertThatThrownBy(() -> session.createProducer(session.createQueue("MISSING")))
                    .isInstanceOf(InvalidDestinationException.class);
        }
        container.begin();
        try (Session session = transacted()) {
            send(session, "global");
        }
        container.commit();

        assertThat(findingsIn(HOUR)).isEmpty();
        assertThat(drain()).containsExactly("global");
    }

    private Session transacted() throws JMSException {
        return factory.createConnection().createSession(true, 0);
    }

    private List<String> findingsIn(Duration later) {
        return findingsAt(Instant.now().plus(later));
    }

    private List<String> findingsAt(Instant now) {
        return UncommittedSends.SHARED.findings(now).stream()
                .filter(found -> found.subject().equals("application " + application)).map(Finding::text).toList();
    }
}
