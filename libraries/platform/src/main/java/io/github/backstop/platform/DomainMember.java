// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

/**
 * A server that a domain manages. Commands that do not name it change only the administration server, or fail.
 *
 * @param configuration Payara's configuration, or WildFly's profile
 * @param owner         on Payara, what holds its resource references: its cluster, or else itself; on WildFly, its host
 */
public record DomainMember(String name, String configuration, String owner) { }
