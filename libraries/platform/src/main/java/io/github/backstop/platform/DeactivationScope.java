// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.util.Map;
import java.util.Objects;

/**
 * Which beans a server is about to deactivate. The Connectors specification gives no reason for a deactivation, so it
 * is read from the caller's stack. A wrong guess only suspends ports for a few seconds, or lets them drain in turn.
 */
public enum DeactivationScope {
    BEAN, APPLICATION, ADAPTER;

    /** By top-level class, without its package, and method. The outermost frame decides. */
    private static final Map<String, DeactivationScope> CALLERS = Map.of(
            PrivateName.PAYARA_ADAPTER_STOP.frame(), ADAPTER, // Payara stops the adapter
            PrivateName.LIBERTY_RECONFIGURATION.frame(), ADAPTER, // Liberty applies a new configuration
            PrivateName.LIBERTY_PAUSE.frame(), BEAN, // Liberty's "server pause"
            PrivateName.WILDFLY_SUSPEND.frame(), ADAPTER); // WildFly suspends

    public static DeactivationScope ofCaller() {
        return StackWalker.getInstance().walk(frames -> frames.map(DeactivationScope::of)
                .filter(Objects::nonNull).reduce((inner, outer) -> outer)).orElse(APPLICATION);
    }

    /** Liberty hides the listener that stops its endpoints, so only the method of that listener's interface counts. */
    private static DeactivationScope of(StackWalker.StackFrame frame) {
        return frame.getMethodName().equals(PrivateName.LIBERTY_STOP.member()) ? ADAPTER
                : CALLERS.get(topLevel(frame.getClassName()) + "." + frame.getMethodName());
    }

    private static String topLevel(String className) {
        return className.substring(className.lastIndexOf('.') + 1).replaceFirst("\\$.*", "");
    }
}
