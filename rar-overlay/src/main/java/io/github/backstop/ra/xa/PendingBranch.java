// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

/**
 * A transaction branch whose outcome the queue manager has not confirmed.
 *
 * @param xid          format id, global transaction id and branch qualifier; or the path of an unreadable file
 * @param outcome      COMMIT, ROLLBACK, or UNKNOWN for an unreadable file
 * @param queueManager its name and address
 * @param owner        the port or connection factory that did the work
 * @param ageSeconds   since the first failure
 * @param lastFailure  why the latest attempt failed; empty if none has
 */
public record PendingBranch(String xid, String outcome, String queueManager, String owner, long ageSeconds,
                            String lastFailure) { }
