// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.console.security.realm.PayaraUsers;
import io.github.backstop.console.security.realm.RealmUnavailableException;
import io.github.backstop.platform.PayaraRealm;
import io.github.backstop.platform.PrivateName.SeenFrom;
import io.github.backstop.platform.Product;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** The server's registry. The servlet API has no look-up by name, so each server's is used. */
final class ServerRegistry implements UserRegistry {

    private static final Logger LOGGER = System.getLogger(ServerRegistry.class.getName());

    private final PayaraUsers payara = new PayaraUsers();
    /** Payara tells the console's realm only after a login. */
    private volatile String lastRealm = "";

    private interface Lookup {
        Entry find(String user) throws ReflectiveOperationException, RealmUnavailableException;
    }

    ServerRegistry(Properties system) {
        Product.server(system).ifPresent(server -> server.check(SeenFrom.CONSOLE, PayaraRealm.class));
    }

    @Override
    public Optional<Entry> find(String realm, String user) {
        for (Lookup server : List.<Lookup>of(name -> onPayara(realm, name), ServerRegistry::onWildFly,
                ServerRegistry::onLiberty)) {
            try {
                return Optional.of(server.find(user));
            } catch (RealmUnavailableException down) {
                LoginMessage.REALM_UNAVAILABLE.log(label(realm), down.getMessage());
            } catch (ReflectiveOperationException | RuntimeException noAnswer) {
                // another server, a realm without look-ups, or one that is down
                LOGGER.log(Level.DEBUG, "cannot look a user up", noAnswer);
            }
        }
        return Optional.empty();
    }

    @Override
    public LoginRealm realmOfLogin() {
        try {
            String realm = PayaraRealm.nameIn(ServerGroups.subject()).orElse("");
            lastRealm = realm;
            return new LoginRealm(realm, roleGroups(realm));
        } catch (ReflectiveOperationException anotherServer) {
            return LoginRealm.DEFAULT;
        }
    }

    private static Optional<List<String>> roleGroups(String realm) {
        try {
            // a group that the realm renames may have a role under its other name
            List<String> renamed = List.of(PayaraRealm.named(realm).properties().getOrDefault("group-mapping", "")
                    .strip().split("\\s*(->|[,;])\\s*", -1));
            return PayaraRealm.namesWithRoles(ServerGroups.policyContext(), ServerGroups.ROLES).map(mapped -> Stream
                    .of(ServerGroups.ROLES, mapped, renamed).flatMap(List::stream).distinct().toList());
        } catch (ReflectiveOperationException | RuntimeException unknown) {
            LOGGER.log(Level.DEBUG, "cannot tell which groups have roles", unknown);
            return Optional.empty();
        }
    }

    @Override
    public void refresh() {
        try {
            payara.refresh(PayaraRealm.named(lastRealm));
        } catch (RealmUnavailableException broken) {
            LoginMessage.REALM_UNAVAILABLE.log(label(lastRealm), broken.getMessage());
        } catch (ReflectiveOperationException | RuntimeException anotherServer) {
            LOGGER.log(Level.DEBUG, "cannot refresh the realm", anotherServer);
        }
    }

    private static String label(String realm) {
        return realm.isEmpty() ? "the default realm" : "the realm " + realm;
    }

    private Entry onPayara(String realm, String user) throws ReflectiveOperationException, RealmUnavailableException {
        return payara.groupsOf(PayaraRealm.named(realm), user).map(ServerRegistry::entry).orElse(Entry.ABSENT);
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
