// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.realm;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.naming.NamingException;

/** A directory or a database of users. */
interface UserStore {

    int TIMEOUT_SECONDS = 10;
    int MAX_GROUPS = 10_000;

    /** Returns empty if there is no such user. Throws rather than return an incomplete answer. */
    Optional<List<String>> groupsOf(String user) throws NamingException, SQLException;
}
