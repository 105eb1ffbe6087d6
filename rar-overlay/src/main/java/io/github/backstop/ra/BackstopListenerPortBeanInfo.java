// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.ra.config.LibertyServer;
import java.beans.BeanInfo;
import java.beans.IntrospectionException;
import java.beans.Introspector;
import java.beans.PropertyDescriptor;
import java.beans.SimpleBeanInfo;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

/**
 * Shows Open Liberty the properties that have no row in the short form. Their setters return the object, so JavaBeans
 * introspection would miss them. It finds this class by its name.
 */
public final class BackstopListenerPortBeanInfo extends SimpleBeanInfo {

    @Override
    public BeanInfo[] getAdditionalBeanInfo() {
        return LibertyServer.isHost() ? new BeanInfo[] {new WithoutRows()} : new BeanInfo[0];
    }

    private static final class WithoutRows extends SimpleBeanInfo {
        @Override
        public PropertyDescriptor[] getPropertyDescriptors() {
            List<PropertyDescriptor> properties = new ArrayList<>();
            for (Method method : BackstopListenerPort.class.getMethods()) {
                if (method.getName().startsWith("set") && method.getReturnType() != void.class) {
                    properties.add(describe(method));
                }
            }
            return properties.toArray(PropertyDescriptor[]::new);
        }

        private static PropertyDescriptor describe(Method setter) {
            try {
                return new PropertyDescriptor(Introspector.decapitalize(setter.getName().substring("set".length())),
                        null, setter);
            } catch (IntrospectionException e) {
                throw new IllegalStateException("cannot describe " + setter, e);
            }
        }
    }
}
