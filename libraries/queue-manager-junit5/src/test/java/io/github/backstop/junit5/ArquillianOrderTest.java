// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.jboss.arquillian.container.test.api.Deployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** The example project has the same test with Arquillian itself and a server. */
class ArquillianOrderTest {

    /** Needs the queue manager in the two callbacks in which Arquillian deploys and undeploys. */
    static final class Deployer implements BeforeAllCallback, AfterAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) throws NoSuchMethodException {
            Method connect = Deployer.class.getDeclaredMethod("connect", EmbeddedQueueManager.class);
            context.getExecutableInvoker().invoke(connect);
        }

        @Override
        public void afterAll(ExtensionContext context) throws NoSuchMethodException {
            beforeAll(context);
        }

        static void connect(EmbeddedQueueManager running) {
            assertThat(running.queue("ORDERS").depth()).isZero();
        }
    }

    @ExtendWith(Deployer.class)
    abstract static class Deploying {
        @Deployment
        static void archive() { }

        @Test
        void runs(EmbeddedQueueManager running) {
            Deployer.connect(running);
        }
    }

    static class InAField extends Deploying {
        @RegisterExtension
        static final QueueManagerExtension MQ = QueueManagerExtension.named("QM1").mqsc("DEFINE QLOCAL(ORDERS)");
    }

    @QueueManagerTest(mqsc = "DEFINE QLOCAL(ORDERS)")
    static class Annotated extends Deploying { }

    static class Mistaken extends Deploying {
        @RegisterExtension
        static final QueueManagerExtension MQ = QueueManagerExtension.named("QM1").mqscResource("/missing.mqsc");
    }

    static class PerTest extends Deploying {
        @RegisterExtension
        static final QueueManagerExtension MQ = QueueManagerExtension.named("QM1").perTest();
    }

    static class InAnInstanceField {
        @RegisterExtension
        final QueueManagerExtension mq = QueueManagerExtension.named("QM1");

        @Deployment
        static void archive() { }

        @Test
        void runs() {
            assertThat(mq.port()).isPositive();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {InAField.class, Annotated.class})
    void theQueueManagerRunsFromBeforeTheDeploymentUntilAfterItsRemoval(Class<?> test) {
        EngineTestKit.engine("junit-jupiter").selectors(selectClass(test)).execute().allEvents()
                .assertStatistics(events -> events.failed(0).succeeded(3));

        assertThatThrownBy(InAField.MQ::port).hasMessageContaining("runs during tests only");
    }

    @Test
    void aQueueManagerThatStartsAfterTheDeploymentSaysWhatToWrite() {
        List<String> warnings = new ArrayList<>();
        Logger logger = Logger.getLogger(getClass().getPackageName());
        logger.setFilter(line -> warnings.add(line.getMessage()));
        try {
            Launch.tests(InAnInstanceField.class).assertStatistics(events -> events.succeeded(1));
        } finally {
            logger.setFilter(null);
        }

        assertThat(warnings).singleElement().asString().contains("InAnInstanceField", "@RegisterExtension static");
    }

    @Test
    void aDeploymentThatAsksForTheQueueManagerLearnsWhyItDidNotStart() {
        assertFails(Mistaken.class, "/missing.mqsc");
        assertFails(PerTest.class, "without perTest");
    }

    private static void assertFails(Class<?> test, String reason) {
        assertThat(EngineTestKit.engine("junit-jupiter").selectors(selectClass(test)).execute().allEvents()
                .failed().map(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().get()))
                .singleElement().satisfies(failure -> assertThat(failure).hasStackTraceContaining(reason));
    }
}
