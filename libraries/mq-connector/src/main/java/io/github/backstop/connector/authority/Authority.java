// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.authority;

import java.util.Collection;
import java.util.stream.Collectors;

/** An authority, by its name in {@code SET AUTHREC}. */
public enum Authority {
    CONNECT, GET, BROWSE, PUT, PASSID, PASSALL, SETID, SETALL, INQ, SET, ALTUSR, PUB, SUB, RESUME;

    /** Returns the list as MQSC writes it: {@code GET,BROWSE}. */
    public static String list(Collection<Authority> authorities) {
        return authorities.stream().sorted().map(Authority::name).collect(Collectors.joining(","));
    }
}
