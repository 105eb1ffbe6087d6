// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

/**
 * A port would change a listener's outcomes, and Spring's container would take away what a port of an earlier release
 * gave it. So neither may be the default.
 */
final class ChoiceRequiredException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /**
     * @param difference completes "because"
     * @param loss       completes "Spring's container would"
     */
    ChoiceRequiredException(ListenerName listener, String port, String difference, String loss) {
        super(("A port would change the outcomes of %s, because %s. But Spring's container would %s. Set "
                + "backstop.conservative=false to give such listeners ports, or backstop.conservative=true to leave "
                + "them on Spring's container. For this listener alone, set backstop.ports.%s.enabled to true or false")
                .formatted(listener, difference, loss, port));
    }
}
