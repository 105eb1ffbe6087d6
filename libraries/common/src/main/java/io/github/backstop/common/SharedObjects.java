// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common;

import javax.management.InstanceAlreadyExistsException;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** Shares a JDK collection among all class loaders of a server, without keeping any of them alive. */
public final class SharedObjects {
    private SharedObjects() { }

    /** Returns the object that is registered in JMX under this name, which is the fresh one for the first caller. */
    public static <T> T named(MBeanServer server, String name, Class<T> type, T fresh) {
        try {
            ObjectName objectName = new ObjectName(name);
            try {
                server.registerMBean(new StandardMBean(fresh, type), objectName);
                return fresh;
            } catch (InstanceAlreadyExistsException expected) {
                return JMX.newMBeanProxy(server, objectName, type);
            }
        } catch (JMException e) {
            throw new IllegalStateException(name + " could not be registered in JMX", e);
        }
    }
}
