// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;
import com.nimbusds.jwt.EncryptedJWT;
import com.nimbusds.jwt.JWTClaimsSet;
import io.github.backstop.fleet.journal.LoginTable;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * A login as all servers know it. It is stored as a JSON Web Encryption, whose key only the user's cookie has.
 *
 * @param confirmed when the server or the provider last accepted the account
 * @param attempted when a server last began to ask
 */
record StoredLogin(Account account, Instant begun, Instant confirmed, Instant attempted, long version) {

    /** A page that refreshes itself never falls idle, so a login ends anyway. */
    static final Duration LONGEST = Duration.ofHours(12);
    static final Duration IDLE = Duration.ofMinutes(30);

    static StoredLogin begin(Account account, Instant now) {
        return new StoredLogin(account, now, now, now, 1);
    }

    StoredLogin touched() {
        return new StoredLogin(account, begun, confirmed, attempted, version + 1);
    }

    StoredLogin attemptedAt(Instant now) {
        return new StoredLogin(account, begun, confirmed, now, version + 1);
    }

    StoredLogin confirmedAs(Account current, Instant now) {
        return new StoredLogin(current, begun, now, now, version + 1);
    }

    Instant expiry(Instant lastUse) {
        Instant idle = lastUse.plus(IDLE);
        return idle.isBefore(begun.plus(LONGEST)) ? idle : begun.plus(LONGEST);
    }

    LoginTable.Row encrypt(SessionKey key, Instant now) {
        Caller caller = account.caller();
        EncryptedJWT content = new EncryptedJWT(new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM),
                new JWTClaimsSet.Builder().claim("user", caller.user()).claim("viewer", caller.roles().viewer())
                        .claim("operator", caller.roles().operator()).claim("method", account.method().name())
                        .claim("name", account.name()).claim("refreshToken", account.refreshToken())
                        .claim("realm", account.realm().name())
                        .claim("roleGroups", account.realm().roleGroups().orElse(null))
                        .claim("registered", account.registered().orElse(null))
                        .claim("groups", account.groups()).claim("token", key.token())
                        .claim("begun", begun.toEpochMilli()).claim("confirmed", confirmed.toEpochMilli())
                        .claim("attempted", attempted.toEpochMilli()).build());
        try {
            content.encrypt(new DirectEncrypter(key.secretBytes()));
        } catch (JOSEException e) {
            throw new IllegalStateException("this Java runtime cannot encrypt with AES-256-GCM", e);
        }
        return new LoginTable.Row(key.id(), content.serialize(), version, expiry(now));
    }

    /** Empty if the key is not the one that it was stored with. */
    static Optional<StoredLogin> decrypt(LoginTable.Row row, SessionKey key) {
        try {
            EncryptedJWT content = EncryptedJWT.parse(row.content());
            content.decrypt(new DirectDecrypter(key.secretBytes()));
            JWTClaimsSet claims = content.getJWTClaimsSet();
            Caller caller = new Caller(claims.getStringClaim("user"),
                    new PortRoles(claims.getStringListClaim("viewer"), claims.getStringListClaim("operator")));
            Account account = new Account(caller, LoginSettings.Method.valueOf(claims.getStringClaim("method")),
                    new LoginRealm(Objects.requireNonNullElse(claims.getStringClaim("realm"), ""),
                            Optional.ofNullable(claims.getStringListClaim("roleGroups"))),
                    claims.getStringClaim("name"), claims.getStringClaim("refreshToken"),
                    claims.getStringListClaim("groups"), Optional.ofNullable(claims.getStringListClaim("registered")));
            return !key.accepts(claims.getStringClaim("token")) ? Optional.empty()
                    : Optional.of(new StoredLogin(account, time(claims, "begun"), time(claims, "confirmed"),
                            time(claims, "attempted"), row.version()));
        } catch (JOSEException | ParseException otherKey) {
            return Optional.empty();
        }
    }

    private static Instant time(JWTClaimsSet claims, String name) throws ParseException {
        return Instant.ofEpochMilli(claims.getLongClaim(name));
    }
}
