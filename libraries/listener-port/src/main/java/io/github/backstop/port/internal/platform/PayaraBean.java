// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.platform;

import java.util.List;
import java.util.Optional;

/**
 * An EJB instance on Payara, which forgets a stateless one's connections after each call. The members are in a module
 * that cannot be checked at the start.
 */
public record PayaraBean(Object context) {

    /** Empty outside an EJB, and on other servers. */
    public static Optional<PayaraBean> current() {
        Object call = PayaraInvocation.current().map(PayaraInvocation::invocation).orElse(null);
        if (call == null) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(call.getClass().getField("context").get(call)).map(PayaraBean::new);
        } catch (ReflectiveOperationException noEjb) {
            return Optional.empty();
        }
    }

    /** Whether Payara would enlist this managed connection for the bean; true if it cannot be asked. */
    public boolean lists(Object connection) {
        try {
            return !PayaraPool.handlesOf(connection, (List<?>) ask("getResourceList")).isEmpty();
        } catch (ReflectiveOperationException changed) {
            return true;
        }
    }

    /** Only a session bean shows that. */
    public boolean isDestroyed() {
        try {
            return ask("getEJB") == null;
        } catch (ReflectiveOperationException changed) {
            return false;
        }
    }

    private Object ask(String getter) throws ReflectiveOperationException {
        return context.getClass().getMethod(getter).invoke(context);
    }
}
