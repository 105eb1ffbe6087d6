// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.junit5;

import java.util.Arrays;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Arquillian deploys in its {@code beforeAll} and undeploys in its {@code afterAll}. A queue manager must outlast both,
 * whichever extension was registered first. So it starts when JUnit evaluates the class's conditions, and ends when
 * JUnit closes the class's store.
 */
final class ArquillianTests {
    static final String REMEDY = "for a @Deployment, write \"@RegisterExtension static QueueManagerExtension\" or "
            + "@QueueManagerTest, without perTest";

    private static final String DEPLOYMENT = "org.jboss.arquillian.container.test.api.Deployment";

    private ArquillianTests() { }

    /** Whether the context is that of a class with a deployment, and not that of one of its tests. */
    static boolean deploys(ExtensionContext context) {
        return context.getTestMethod().isEmpty() && hasDeployment(context);
    }

    /** Only a warning, because such a test works if it deploys by itself or waits for the port to reconnect. */
    static void warnOfLateStart(ExtensionContext context) {
        if (hasDeployment(context)) {
            System.getLogger(ArquillianTests.class.getPackageName()).log(System.Logger.Level.WARNING,
                    context.getRequiredTestClass().getName() + ": the queue manager starts after Arquillian's managed "
                            + "deployments; " + REMEDY);
        }
    }

    private static boolean hasDeployment(ExtensionContext context) {
        return !ReflectionSupport.findMethods(context.getRequiredTestClass(),
                method -> Arrays.stream(method.getAnnotations())
                        .anyMatch(annotation -> annotation.annotationType().getName().equals(DEPLOYMENT)),
                HierarchyTraversalMode.TOP_DOWN).isEmpty();
    }

    static void afterUndeployment(ExtensionContext context, Runnable action) {
        context.getStore(ExtensionContext.Namespace.create(ArquillianTests.class)).put(action, new Closing(action));
    }

    @SuppressWarnings("deprecation") // before 5.13, JUnit closes only a CloseableResource
    private record Closing(Runnable action) implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() {
            action.run();
        }
    }
}
