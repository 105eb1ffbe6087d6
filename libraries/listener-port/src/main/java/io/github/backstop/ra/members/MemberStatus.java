// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.members;

/**
 * One member of a port's queue manager group.
 *
 * @param queueManager   empty if it has never answered
 * @param queueManagerId its QMID; empty likewise
 * @param addresses      separated by commas
 * @param state          READING, UNAVAILABLE, or IDLE if the port does not want to read it now
 * @param problem        why it is unavailable; otherwise empty
 * @param unanswered     why the last survey got no connection to it; otherwise empty
 * @param primary        whether the port's redrives work on this member
 */
public record MemberStatus(String queueManager, String queueManagerId, String addresses, String state, String problem,
                           String unanswered, boolean primary) { }
