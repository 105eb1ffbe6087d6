// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import java.util.Optional;

/**
 * A queue that a message is moved to.
 *
 * @param manager empty for the local queue manager
 * @param user    whose authority is checked instead of the connection's. A blank user is not an absent one: it stands
 *                for a message without context, which has no authority.
 */
public record Target(String queue, String manager, Optional<String> user) {

    public static Target local(String queue) {
        return new Target(queue, "", Optional.empty());
    }

    @Override
    public String toString() {
        return "queue " + queue + (manager.isEmpty() ? "" : " at " + manager)
                + user.map(name -> name.isBlank() ? " as a message without a user" : " as " + name).orElse("");
    }
}
