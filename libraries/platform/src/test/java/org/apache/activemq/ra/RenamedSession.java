// SPDX-License-Identifier: Apache-2.0
package org.apache.activemq.ra;

/** Stands for a version of ActiveMQ's adapter whose session class has another name. */
public final class RenamedSession {

    private RenamedSession() { }

    public static void deliver(Runnable bean) {
        bean.run();
    }
}
