// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import java.util.List;

/**
 * A user with what it takes to ask for that user again.
 *
 * @param name   as typed, or the provider's subject
 * @param secret the password, or the refresh token
 * @param groups as the provider last named them
 */
record Account(Caller caller, LoginSettings.Method method, String name, String secret, List<String> groups) {

    @Override
    public String toString() {
        return "Account[" + caller + "]";
    }
}
