// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.internal.journal;

import java.time.Instant;

/** When a message first failed, and its latest failure. */
public record FailureSpan(Instant since, JournalEntry latest) { }
