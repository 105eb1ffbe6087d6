// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.authority;

import java.util.Collection;

/** The user or group to which a printed command grants authorities. */
public record Grantee(String keyword, String name) {

    public static Grantee user(String name) {
        return new Grantee("PRINCIPAL", name);
    }

    public static Grantee group(String name) {
        return new Grantee("GROUP", name);
    }

    /** Returns the MQSC. The queue manager has no profile. */
    public String grant(Resource resource, String profile, Collection<Authority> authorities) {
        return "SET AUTHREC " + (resource == Resource.QUEUE_MANAGER ? "" : "PROFILE(" + quote(profile) + ") ")
                + "OBJTYPE(" + resource.objectType() + ") " + keyword + "(" + quote(name) + ") AUTHADD("
                + Authority.list(authorities) + ")";
    }

    /** MQSC folds unquoted names to upper case. */
    public static String quote(String name) {
        return "'" + name.replace("'", "''") + "'";
    }
}
