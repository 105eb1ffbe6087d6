// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.console.security.oidc.IdentityProvider;
import io.github.backstop.fleet.journal.Journal;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.InstantSource;
import java.util.Properties;

/** One server's means of logging users in. */
public final class Logins implements AutoCloseable {

    private final Accounts accounts;
    private final LoginStore store;
    private final Sessions sessions;

    /** Throws IllegalArgumentException for an invalid {@code backstop.login.*} property. */
    public Logins(Properties system, Journal journal, InstantSource clock) {
        this(system, journal, clock, new ServerRegistry(system));
    }

    Logins(Properties system, Journal journal, InstantSource clock, UserRegistry registry) {
        LoginSettings settings = LoginSettings.of(system);
        accounts = new Accounts(settings,
                settings.provider().map(provider -> new IdentityProvider(provider, settings.recheck(), clock)),
                registry);
        store = new LoginStore(journal.logins(), clock);
        sessions = new Sessions(store, journal.database().isShared(), settings.recheck(), settings.passwordLogin(),
                clock);
    }

    /** Makes {@link ConsoleSession#of} work for this request. */
    public ConsoleSession attach(HttpServletRequest request, HttpServletResponse response) {
        Client.resolve(request, accounts.settings().proxies());
        return ConsoleSession.attach(accounts, sessions, request, response);
    }

    @Override
    public void close() {
        store.close();
    }
}
