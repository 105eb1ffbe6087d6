// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

/**
 * A transaction branch whose outcome the queue manager has not confirmed.
 *
 * @param xid          format id, global transaction id and branch qualifier; or the path of an unreadable file
 * @param outcome      COMMIT, ROLLBACK, or UNKNOWN for an unreadable file or a branch that the server has abandoned
 * @param queueManager its name and address; empty if the outcome is unknown
 * @param owner        the port or connection factory that did the work
 * @param ageSeconds   since the first failure
 * @param lastFailure  why the latest attempt failed; empty if none has
 */
public record PendingBranch(String xid, String outcome, String queueManager, String owner, long ageSeconds,
                            String lastFailure) { }
