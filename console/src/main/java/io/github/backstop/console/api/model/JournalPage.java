// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.JournalStatus;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** One page of the journal, newest first. */
public record JournalPage(List<JournalEntry> entries,
        @Schema(description = "Pass it as before to get older entries; null on the last page.", nullable = true)
        Long next,
        JournalStatus journal,
        @Schema(description = "For the latest entries of one message, unless a commit ends them: where it is now. "
                + "Otherwise empty.") String now) { }
