// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.ra.config.LibertyServer;
import java.beans.BeanInfo;
import java.beans.IntrospectionException;
import java.beans.PropertyDescriptor;
import java.beans.SimpleBeanInfo;

/**
 * Makes Open Liberty pass the queue or topic that it has bound to a bean. Liberty gives a {@code destination} property
 * of type String the bean's own text, and one of any other type the administered object. It ignores the case of a
 * property's first letter, so a second property, {@code Destination}, gets the object while the first keeps the text.
 * The price is one warning, J2CA9918W, when the adapter starts. JavaBeans introspection finds this class by its name.
 */
public final class BackstopActivationSpecBeanInfo extends SimpleBeanInfo {

    /** Adds nothing on other servers, which might set this property in place of {@code destination}. */
    @Override
    public BeanInfo[] getAdditionalBeanInfo() {
        return LibertyServer.isHost() ? new BeanInfo[] {new BoundDestination()} : new BeanInfo[0];
    }

    private static final class BoundDestination extends SimpleBeanInfo {
        @Override
        public PropertyDescriptor[] getPropertyDescriptors() {
            try {
                return new PropertyDescriptor[] {new PropertyDescriptor("Destination", null,
                        BackstopActivationSpec.class.getMethod("bindDestination", Object.class))};
            } catch (IntrospectionException | NoSuchMethodException e) {
                throw new IllegalStateException("cannot describe BackstopActivationSpec.bindDestination", e);
            }
        }
    }
}
