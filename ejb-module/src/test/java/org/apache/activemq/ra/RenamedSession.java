// SPDX-License-Identifier: Apache-2.0
package org.apache.activemq.ra;

import java.util.function.Supplier;

/** Stands for a version of ActiveMQ's adapter whose session class has another name. */
public final class RenamedSession {

    private RenamedSession() { }

    public static <T> T deliver(Supplier<T> bean) {
        return bean.get();
    }
}
