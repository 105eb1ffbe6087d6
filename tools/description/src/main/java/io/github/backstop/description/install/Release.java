// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.server.ServerObject;
import java.util.List;
import java.util.Set;

/**
 * What one state of the file asks of a server.
 *
 * @param ports the names of those that have a bean, and so must run
 */
public record Release(List<ServerObject> objects, Set<String> ports, Set<Subscription> subscriptions) {

    static final Release NONE = new Release(List.of(), Set.of(), Set.of());

    Release withObjects(List<ServerObject> others) {
        return new Release(others, ports, subscriptions);
    }
}
