// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

/** Each adapter on Payara registers one, with a name that begins with {@link Orphans#MXBEAN}. */
public interface OrphansMXBean {

    /** Returns what it last found at each queue manager, as {@link Orphans#write} gives it. Asks none of them. */
    String getListings();

    /** Has it look at this queue manager too, as soon as recovery has ended and a connection has reached it. */
    void include(String queueManager);
}
