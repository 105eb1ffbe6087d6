// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import javax.transaction.xa.XAResource;

/** WildFly's pools enlist a connection's resource inside a wrapper, and pass that to another resource's isSameRM. */
public final class WildFlyResources {

    private WildFlyResources() { }

    /** Returns the adapter's own resource. Anything else, also null, is returned as it is. */
    public static Object unwrap(XAResource resource) {
        if (resource == null || !isWrapper(resource.getClass())) {
            return resource;
        }
        try {
            return PrivateName.WILDFLY_POOLED_RESOURCE.call(resource);
        } catch (ReflectiveOperationException renamed) {
            return resource; // the adapter has warned of that at its start
        }
    }

    /** A pool with statistics uses a subclass. */
    private static boolean isWrapper(Class<?> type) {
        return type != null && (type.getName().equals(PrivateName.WILDFLY_POOLED_RESOURCE.className())
                || isWrapper(type.getSuperclass()));
    }
}
