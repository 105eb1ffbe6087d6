// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Method;
import java.time.Duration;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Fails a {@code @Test} whose algorithm has become far slower. A busy machine would also exceed a timeout. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(CpuLimit.Check.class)
public @interface CpuLimit {

    /** The processor time that the test's thread may use. */
    int seconds();

    final class Check implements InvocationInterceptor {
        @Override
        public void interceptTestMethod(Invocation<Void> test, ReflectiveInvocationContext<Method> call,
                ExtensionContext context) throws Throwable {
            Duration limit = Duration.ofSeconds(call.getExecutable().getAnnotation(CpuLimit.class).seconds());
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long before = threads.getCurrentThreadCpuTime();
            test.proceed();
            Duration used = Duration.ofNanos(threads.getCurrentThreadCpuTime() - before);
            if (used.compareTo(limit) > 0) {
                throw new AssertionError("The test used the processor for " + used + ", and its limit is " + limit);
            }
        }
    }
}
