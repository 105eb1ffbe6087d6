// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.realm;

import io.github.backstop.platform.PayaraRealm;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javax.naming.InitialContext;

/**
 * The current users of Payara's realms. Its LDAP and JDBC realms refuse a look-up by name, and keep a user's groups
 * until the next login, so their stores are asked instead. Thread safe.
 */
public final class PayaraUsers {

    private final TimedLookups lookups = new TimedLookups(Duration.ofSeconds(UserStore.TIMEOUT_SECONDS));
    private final KeyFiles keyFiles = new KeyFiles(InstantSource.system());

    /**
     * Returns empty if there is no such user.
     *
     * @throws ReflectiveOperationException for a realm that cannot be asked
     */
    public Optional<List<String>> groupsOf(PayaraRealm realm, String user)
            throws ReflectiveOperationException, RealmUnavailableException {
        return switch (realm.kind()) {
            case LDAP -> lookups.groupsOf(new LdapUsers(realm.properties()), user);
            case JDBC -> lookups.groupsOf(new JdbcUsers(realm.properties(), InitialContext::doLookup), user);
            case FILE, OTHER -> {
                refresh(realm);
                yield PayaraRealm.named(realm.name()).groupsOf(user);
            }
        };
    }

    /** Has a file realm read its key file if that has changed. A broken file leaves the realm as it was. */
    public synchronized void refresh(PayaraRealm realm) throws ReflectiveOperationException, RealmUnavailableException {
        if (realm.kind() == PayaraRealm.Kind.FILE
                && realm.property("file").map(Path::of).filter(keyFiles::hasChanged).isPresent()) {
            try {
                realm.reload();
            } catch (InvocationTargetException broken) {
                // Payara's own text quotes the line, with its password hash
                throw new RealmUnavailableException("its key file is malformed, so it keeps the users that it had");
            }
        }
    }
}
