// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;

/** The server's default registry. The servlet API has no look-up by name, so each server's is used. */
final class ServerRegistry implements UserRegistry {

    private static final Logger LOGGER = System.getLogger(ServerRegistry.class.getName());

    private interface Lookup {
        Entry find(String user) throws ReflectiveOperationException;
    }

    @Override
    public Optional<Entry> find(String user) {
        for (Lookup server : List.<Lookup>of(ServerRegistry::onPayara, ServerRegistry::onWildFly,
                ServerRegistry::onLiberty)) {
            try {
                return Optional.of(server.find(user));
            } catch (ReflectiveOperationException | RuntimeException noAnswer) {
                // another server, a realm without look-ups, or one that is down
                LOGGER.log(Level.DEBUG, "cannot look a user up", noAnswer);
            }
        }
        return Optional.empty();
    }

    private static Entry onPayara(String user) throws ReflectiveOperationException {
        Class<?> type = Class.forName("com.sun.enterprise.security.auth.realm.Realm");
        Object realm = type.getMethod("getDefaultInstance").invoke(null);
        try {
            // first, because the LDAP and JDBC realms refuse it; they would give groups from a cache
            type.getMethod("getUser", String.class).invoke(realm, user);
        } catch (InvocationTargetException refused) {
            if (refused.getCause().getClass().getSimpleName().equals("NoSuchUserException")) {
                return Entry.ABSENT;
            }
            throw refused;
        }
        return entry(Collections.list(
                (Enumeration<?>) type.getMethod("getGroupNames", String.class).invoke(realm, user)));
    }

    private static Entry onWildFly(String user) throws ReflectiveOperationException {
        Class<?> domain = Class.forName("org.wildfly.security.auth.server.SecurityDomain");
        Class<?> type = Class.forName("org.wildfly.security.auth.server.RealmIdentity");
        Method attribute = Class.forName("org.wildfly.security.authz.Attributes").getMethod("get", String.class);
        Object identity = domain.getMethod("getIdentity", String.class)
                .invoke(domain.getMethod("getCurrent").invoke(null), user);
        try {
            if (!(Boolean) type.getMethod("exists").invoke(identity)) {
                return Entry.ABSENT;
            }
            Object attributes = Class.forName("org.wildfly.security.authz.AuthorizationIdentity")
                    .getMethod("getAttributes").invoke(type.getMethod("getAuthorizationIdentity").invoke(identity));
            // the attributes that WildFly's own role decoders read
            List<Object> groups = new ArrayList<>((Collection<?>) attribute.invoke(attributes, "groups"));
            groups.addAll((Collection<?>) attribute.invoke(attributes, "Roles"));
            return entry(groups);
        } finally {
            type.getMethod("dispose").invoke(identity);
        }
    }

    private static Entry onLiberty(String user) throws ReflectiveOperationException {
        Class<?> type = Class.forName("com.ibm.websphere.security.UserRegistry");
        Object registry = Class.forName("com.ibm.wsspi.security.registry.RegistryHelper")
                .getMethod("getUserRegistry", String.class).invoke(null, (Object) null);
        return (Boolean) type.getMethod("isValidUser", String.class).invoke(registry, user)
                ? entry((Collection<?>) type.getMethod("getGroupsForUser", String.class).invoke(registry, user))
                : Entry.ABSENT;
    }

    private static Entry entry(Collection<?> groups) {
        return new Entry(true, groups.stream().map(String::valueOf).toList());
    }
}
