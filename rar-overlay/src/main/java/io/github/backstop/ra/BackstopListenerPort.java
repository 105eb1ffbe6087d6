// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.ra.config.PortFormBean;

/**
 * A whole listener port as one administered object with twelve properties. A bean names it in
 * {@code listenerPortJndi}. Unlike {@link ListenerPortSettings}, it takes a queue's name, and holds the rarer settings
 * in {@code otherProperties}.
 *
 * <p>It must not extend that class, because Payara's form has a row for every setter.
 */
public class BackstopListenerPort extends PortFormBean {
    private static final long serialVersionUID = 1L;
}
