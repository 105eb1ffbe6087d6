// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

/** The bean behind a delivery. Pass one to {@link ListenerPort#enter(Object)} to have failures name their bean. */
public interface DeliveryTarget {

    /** Returns the name of the bean's class, or an empty string if the server does not tell. */
    String beanClass();

    /** Whether its sessions may enter the port and then wait for a message, which must not show as a delivery. */
    boolean waitsInside();
}
