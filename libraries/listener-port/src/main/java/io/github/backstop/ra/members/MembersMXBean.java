// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.members;

import java.util.List;

/**
 * The queue managers of a port with {@code readAllMembers}, as
 * {@code io.github.backstop:type=Members,name="LP.ORDERS"}.
 */
public interface MembersMXBean {
    /** Returns what the port last saw, without using the network. */
    List<MemberStatus> getMembers();

    /** Asks each address who is there, unless the port is reading, and so does that by itself. */
    void refresh();
}
