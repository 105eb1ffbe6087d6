// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.time.Instant;

/** When a message first failed on one port and queue, and its latest failure there. */
public record FailureSpan(Instant since, JournalEntry latest) { }
