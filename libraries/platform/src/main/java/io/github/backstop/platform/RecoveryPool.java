// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

/**
 * A resource of Payara's domain, or of the adapter's own EAR, with an XA pool for JMS.
 *
 * @param queueManager blank if the pool names none
 * @param reference    from this server to the resource
 */
public record RecoveryPool(String queueManager, String resource, boolean enabled, Reference reference) {

    /** Payara gives a server only the resources to which it has an enabled reference. */
    public enum Reference { ENABLED, DISABLED, MISSING }

    public boolean isInForce() {
        return enabled && reference == Reference.ENABLED;
    }

    public boolean leadsTo(String name) {
        return queueManager.isBlank() || name.isBlank() || queueManager.equals(name);
    }
}
