// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import java.util.Optional;

/**
 * Which queue manager answers at one address of a connection name list or a channel table.
 *
 * @param entry          equal for the addresses of one entry of a table, which are instances of one queue manager
 * @param queueManager   its name; empty after a failure
 * @param queueManagerId its QMID; empty after a failure
 * @param sharingGroup   whether it answered to the name of its z/OS queue-sharing group, whose members stand in for
 *                       each other
 */
public record AddressStatus(String address, int entry, String queueManager, String queueManagerId,
                            boolean sharingGroup, Optional<Exception> failure) { }
