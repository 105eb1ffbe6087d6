// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.fleet.journal.Journal;
import java.time.InstantSource;

/** What the queues of one index share. */
record IndexContext(MessageIndex index, Journal journal, InstantSource clock) {
}
