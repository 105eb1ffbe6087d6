// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.index.Indexer;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.queues.PortDirectory;

/** What every job of a server works with. */
record JobContext(Indexer indexer, PortDirectory ports, Journal journal, JobThreads threads) {
}
