// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import java.util.List;
import java.util.Optional;

/**
 * A user with what it takes to ask for that user again. It never holds a password.
 *
 * @param realm        matters only for a login by password
 * @param name         the server's name for the user, or the provider's subject
 * @param refreshToken empty for a user of the server
 * @param groups       as the provider last named them, or the server at the login
 * @param registered   the groups in the server's {@link UserRegistry} since it first knew the user; empty until then
 */
record Account(Caller caller, LoginSettings.Method method, LoginRealm realm, String name, String refreshToken,
        List<String> groups, Optional<List<String>> registered) {

    Account with(Caller current, List<String> currentGroups, Optional<List<String>> inRegistry) {
        return new Account(current, method, realm, name, refreshToken, currentGroups, inRegistry);
    }

    @Override
    public String toString() {
        return "Account[" + caller + "]";
    }
}
