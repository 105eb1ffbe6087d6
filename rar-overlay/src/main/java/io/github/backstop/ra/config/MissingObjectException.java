// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.platform.PayaraAdapter;
import io.github.backstop.platform.Product;
import io.github.backstop.port.status.Reason;

/** Nothing is bound to a JNDI name. The name is usually right, so this does not call it invalid. */
public final class MissingObjectException extends InvalidPropertyException {
    private static final long serialVersionUID = 1L;

    private final transient Sentence expected;

    MissingObjectException(String property, String name, Sentence expected) {
        super(property, name, expected);
        this.expected = expected;
    }

    @Override
    public String getMessage() {
        return sentence().whole();
    }

    @Override
    public Sentence sentence() {
        String line = PayaraAdapter.nameInEar().map(MissingObjectException::inEar)
                .or(() -> Product.server(System.getProperties())
                        .filter(any -> property().equals(AdapterProperties.LISTENER_PORT_JNDI.name()))
                        .map(MissingObjectException::ofPortObject))
                .orElse("does not exist or is disabled. Create or enable it, or correct " + property());
        return expected.between(new Reason(value() + " " + line, property() + " takes ").text(), "");
    }

    private static String inEar(String adapter) {
        return "was not found. The adapter " + adapter + " is inside an EAR, where Payara can hide even an enabled "
                + "object from it. Deploy backstop.rar on its own, or give the bean the values as activation "
                + "properties";
    }

    private static String ofPortObject(Product server) {
        return switch (server) {
            case PAYARA -> "does not exist or is disabled. Create it, or open it in the admin console, tick Enabled "
                    + "and save";
            case WILDFLY -> "does not exist. Add it to the adapter's admin-objects";
            default -> "does not exist. Add an adminObject with that jndiName to server.xml";
        };
    }
}
