// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

/**
 * The state of this server's journal.
 *
 * @param recording false if {@code backstop.journal.enabled} is false
 * @param available whether the database is open and accepts entries
 * @param store     the H2 file or the JNDI name
 * @param problem   why it is not available; otherwise empty
 * @param cause     the exception behind the problem, or empty
 * @param waiting   entries that are not written yet
 * @param dropped   entries lost since the server started
 */
public record JournalStatus(boolean recording, boolean available, String store, String problem, String cause,
                            long waiting, long dropped) { }
