// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.connector.LinkedCauses;
import io.github.backstop.port.status.Reason;
import javax.naming.InitialContext;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;

/** Finds what a property names in JNDI. */
public final class JndiLookup {
    private static final String WILDFLY_ROOT = "java:/";

    private JndiLookup() { }

    /**
     * @param what the property wants, for refusals: "the global JNDI name of .."
     * @throws InvalidPropertyException if there is nothing, or something else
     */
    public static <T> T find(PropertyDefinition<String> property, String name, String what, Class<T> type) {
        Object found;
        try {
            found = lookUp(name);
        } catch (NamingException e) {
            Sentence expected = expected(what, Reason.withDetails("the lookup failed",
                    Sentence.ofException(e.getExplanation() == null ? e.toString() : e.getExplanation(), e)));
            boolean missing = LinkedCauses.chain(e).stream().anyMatch(NameNotFoundException.class::isInstance);
            InvalidPropertyException refusal = missing ? new MissingObjectException(property.name(), name, expected)
                    : new InvalidPropertyException(property.name(), name, expected);
            refusal.initCause(e);
            throw refusal;
        }
        if (!type.isInstance(found)) {
            throw new InvalidPropertyException(property.name(), name,
                    expected(what, Sentence.of(found == null ? "nothing was found" : kind(found, type))));
        }
        return type.cast(found);
    }

    /** What WildFly calls java:/jms/orders is jms/orders on other servers. */
    private static Object lookUp(String name) throws NamingException {
        try {
            return new InitialContext().lookup(name);
        } catch (NamingException unbound) {
            // with another colon, JNDI would take the rest for the URL of a remote directory
            if (!name.startsWith(WILDFLY_ROOT) || name.indexOf(':', WILDFLY_ROOT.length()) >= 0) {
                throw unbound;
            }
            return new InitialContext().lookup(name.substring(WILDFLY_ROOT.length()));
        }
    }

    /** The same class of another loader is not the same class. */
    private static String kind(Object found, Class<?> type) {
        String name = found.getClass().getName();
        return "found a " + name + (name.equals(type.getName()) ? " of another copy of this adapter" : "");
    }

    private static Sentence expected(String what, Sentence why) {
        return why.between("the global JNDI name of " + what + "; ", "");
    }
}
