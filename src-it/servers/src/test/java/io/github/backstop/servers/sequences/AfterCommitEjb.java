// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;

/** Gives {@link AfterCommitBean} an inner transaction, and a CDI observer. */
@Stateless
public class AfterCommitEjb {

    /** The event. */
    public record Task(Runnable work) { }

    /** It is no EJB, so the server begins no call for it. */
    @Dependent
    public static class Observer {
        public void run(@Observes(during = TransactionPhase.AFTER_SUCCESS) Task task) {
            task.work().run();
        }
    }

    @Inject
    private Event<Task> events;

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void runInNewTransaction(Runnable work) {
        work.run();
    }

    @TransactionAttribute(TransactionAttributeType.MANDATORY)
    public void fire(Runnable work) {
        events.fire(new Task(work));
    }
}
