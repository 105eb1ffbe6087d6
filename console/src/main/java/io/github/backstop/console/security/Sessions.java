// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.console.security.oidc.LoginRefusedException;
import io.github.backstop.console.security.oidc.ProviderUnavailableException;
import io.github.backstop.fleet.journal.LoginTable.Row;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** Begins and ends logins, and has each checked again at intervals, so that a removed user loses access. */
final class Sessions {

    /** How long a login outlasts its check while the identity provider or the database does not answer. */
    static final Duration GRACE = Duration.ofMinutes(4);
    /** One server checks at a time, because a provider may revoke a refresh token that is used twice. */
    static final Duration TURN = Duration.ofSeconds(30);
    private static final Duration TOUCH = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int POLLS = 25;

    /** Asks whoever vouched for an account. */
    interface Check {
        Account again(Account account) throws LoginRefusedException, ProviderUnavailableException;
    }

    private final LoginStore store;
    private final boolean shared;
    private final Duration recheck;
    private final Duration passwordLogin;
    private final InstantSource clock;

    Sessions(LoginStore store, boolean shared, Duration recheck, Duration passwordLogin, InstantSource clock) {
        this.store = store;
        this.shared = shared;
        this.recheck = recheck;
        this.passwordLogin = passwordLogin;
        this.clock = clock;
    }

    /** Returns a new key: one from before the login may be known to somebody else. */
    SessionKey begin(Account account) {
        SessionKey key = SessionKey.random();
        store.add(StoredLogin.begin(account, clock.instant()).encrypt(key, clock.instant()));
        return key;
    }

    boolean areCutOff() {
        return shared && !store.answers();
    }

    void end(SessionKey key) {
        store.find(key.id()).filter(row -> StoredLogin.decrypt(row, key).isPresent()).ifPresent(store::remove);
    }

    Optional<Account> find(SessionKey key, Check check) {
        for (int i = 0; i < POLLS; i++) {
            Optional<Row> row = store.find(key.id());
            Optional<StoredLogin> found = row.flatMap(stored -> StoredLogin.decrypt(stored, key));
            if (found.isEmpty()) {
                return Optional.empty();
            }
            StoredLogin login = found.get();
            Instant now = clock.instant();
            boolean byPassword = login.account().method() == LoginSettings.Method.PASSWORD;
            if (byPassword && !now.isBefore(login.begun().plus(passwordLogin))) {
                end(key);
                return Optional.empty();
            }
            if (now.isBefore(login.confirmed().plus(recheck))) {
                if (row.get().expires().plus(TOUCH).isBefore(login.expiry(now))) {
                    store.update(login.touched().encrypt(key, now));
                }
                return Optional.of(login.account());
            }
            boolean taken = login.attempted().isAfter(login.confirmed()) && now.isBefore(login.attempted().plus(TURN));
            // without the database, servers cannot take turns with a refresh token, so they put that off
            boolean putOff = login.account().method() == LoginSettings.Method.OIDC && !store.isReachable()
                    && isInGrace(login);
            if (!taken && !putOff && store.update(login.attemptedAt(now).encrypt(key, now))) {
                return checked(key, login.attemptedAt(now), check);
            }
            if (isInGrace(login)) {
                return Optional.of(login.account());
            }
            if (byPassword) { // a slow registry would outlast the wait, and asking it twice does no harm
                return checked(key, login, check);
            }
            if (!pause()) { // for the request that checks
                break;
            }
        }
        return Optional.empty();
    }

    private Optional<Account> checked(SessionKey key, StoredLogin login, Check check) {
        try {
            Account current = check.again(login.account());
            store.update(login.confirmedAs(current, clock.instant()).encrypt(key, clock.instant()));
            return Optional.of(current);
        } catch (LoginRefusedException refused) {
            LoginMessage.ACCESS_ENDED.log(login.account().caller().user(), refused.getMessage());
            end(key);
            return Optional.empty();
        } catch (ProviderUnavailableException down) {
            LoginMessage.PROVIDER_UNAVAILABLE.log(down.issuer(), down.getMessage());
            return isInGrace(login) ? Optional.of(login.account()) : Optional.empty();
        }
    }

    private boolean isInGrace(StoredLogin login) {
        return clock.instant().isBefore(login.confirmed().plus(recheck).plus(GRACE));
    }

    private static boolean pause() {
        try {
            Thread.sleep(POLL.toMillis());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
