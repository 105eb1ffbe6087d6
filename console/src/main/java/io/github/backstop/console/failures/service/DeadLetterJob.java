// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.service;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.failures.FailedMessages;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import java.lang.management.ManagementFactory;

/**
 * Has the dead-letter queues worked through by the rules that ports name (deadLetterRules). Each port decides whether
 * its time has come; the timer only asks. It has no transaction: the handler has its own units of work.
 */
@Singleton
@Startup
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class DeadLetterJob {

    @Inject
    Provider<FailedMessages> messages;
    private final DeadLetters letters = new DeadLetters(ManagementFactory.getPlatformMBeanServer());

    @Schedule(hour = "*", minute = "*", second = "*/5", persistent = false, info = "Backstop: dead letters")
    public void run() {
        // A dead letter has a new id, which leads to its history only if the console has seen it on the queue.
        letters.handleScheduled(() -> messages.get().joinDeadLetters());
    }
}
