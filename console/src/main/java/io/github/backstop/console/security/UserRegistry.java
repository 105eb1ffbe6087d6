// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import java.util.List;
import java.util.Optional;

/** Looks a user up by name. It needs no password, so it neither uses up a one-time password nor locks an account. */
interface UserRegistry {

    /** Returns empty if the registry cannot tell, now or ever. */
    Optional<Entry> find(String realm, String user);

    /** Returns the realm that has just accepted this thread's user. */
    default LoginRealm realmOfLogin() {
        return LoginRealm.DEFAULT;
    }

    /** Brings the server's own copy of its users up to date, before it checks a password. */
    default void refresh() {
    }

    record Entry(boolean exists, List<String> groups) {
        static final Entry ABSENT = new Entry(false, List.of());
    }
}
