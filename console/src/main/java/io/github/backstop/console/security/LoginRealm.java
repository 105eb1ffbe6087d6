// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import java.util.List;
import java.util.Optional;

/**
 * The server's realm that accepted a password.
 *
 * @param name       empty for the server's default
 * @param roleGroups the groups from which the server derives the console's roles; empty if it does not tell
 */
record LoginRealm(String name, Optional<List<String>> roleGroups) {

    static final LoginRealm DEFAULT = new LoginRealm("", Optional.empty());

    boolean mayGiveRoleTo(String group) {
        return roleGroups.map(groups -> groups.contains(group)).orElse(true);
    }
}
