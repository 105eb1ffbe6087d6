// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

/**
 * A name in {@code java:comp/env} and the resource that it is bound to.
 *
 * @param bean     empty for a reference of a web module
 * @param beanType {@code session}, {@code message-driven} or {@code entity}
 * @param declared whether a deployment descriptor declares it; otherwise an annotation does
 * @param alias    authentication alias of the binding, or empty
 * @param described whether the description binds it, and not the archive
 */
public record Reference(String bean, String beanType, Type type, String name, boolean declared, String jndiName,
                        String alias, Source source, boolean described) {
    public Reference(String bean, String beanType, Type type, String name, boolean declared, String jndiName,
                     String alias, Source source) {
        this(bean, beanType, type, name, declared, jndiName, alias, source, false);
    }

    /** WebSphere's tools also bind an injected MessageDrivenContext, to a name that nothing has. */
    public boolean mayBeAContext() {
        return !declared && type == Type.RESOURCE_ENV;
    }

    /** Returns this reference with the resource that a description gives it. */
    Reference boundLike(Reference other) {
        return new Reference(bean, beanType, type, name, declared, other.jndiName, "", other.source, true);
    }


    /** The kinds of reference, in the order that deployment descriptors require. */
    public enum Type {
        RESOURCE("resource-ref", "res-ref-name"),
        RESOURCE_ENV("resource-env-ref", "resource-env-ref-name"),
        MESSAGE_DESTINATION("message-destination-ref", "message-destination-ref-name");

        private final String element;
        private final String nameElement;

        Type(String element, String nameElement) {
            this.element = element;
            this.nameElement = nameElement;
        }

        public String element() {
            return element;
        }

        public String nameElement() {
            return nameElement;
        }
    }
}
