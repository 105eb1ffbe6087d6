// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.deadletters;

import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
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

    private final DeadLetters letters;

    public DeadLetterJob() {
        this(new DeadLetters(ManagementFactory.getPlatformMBeanServer()));
    }

    DeadLetterJob(DeadLetters letters) {
        this.letters = letters;
    }

    @Schedule(hour = "*", minute = "*", second = "*/5", persistent = false, info = "Backstop: dead letters")
    public void run() {
        letters.handleScheduled();
    }
}
