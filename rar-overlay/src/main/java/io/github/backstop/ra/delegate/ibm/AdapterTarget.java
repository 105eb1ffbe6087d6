// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

import java.util.Map;

/**
 * What IBM's activation specification says about its connection and its queue.
 *
 * @param connection by property name; contains secrets
 * @param queue      a name or a URI
 * @param selector   null if every message is wanted
 * @param hasFactory whether the port could move messages through a JMS connection factory instead
 */
public record AdapterTarget(Map<String, String> connection, String queue, String selector, boolean hasFactory) {

    @Override
    public String toString() {
        return queue;
    }
}
