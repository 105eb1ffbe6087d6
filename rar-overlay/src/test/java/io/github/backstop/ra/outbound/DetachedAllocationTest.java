// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.resource.ResourceException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class DetachedAllocationTest {

    /** IBM's client keeps the thread that has created a pooled session. */
    @Test
    void theThreadHasTheApplicationsLoaderOnlyDuringTheCall() throws InterruptedException {
        AtomicReference<Thread> thread = new AtomicReference<>();
        AtomicReference<ClassLoader> loader = new AtomicReference<>();
        ResourceException refusal = new ResourceException("the pool is full");

        assertThatThrownBy(() -> DetachedAllocation.from(() -> {
            thread.set(Thread.currentThread());
            loader.set(Thread.currentThread().getContextClassLoader());
            throw refusal;
        })).isSameAs(refusal);

        thread.get().join();
        assertThat(loader.get()).isNotNull().isSameAs(Thread.currentThread().getContextClassLoader());
        assertThat(thread.get().getContextClassLoader()).isNull();
    }
}
