// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A user as the identity provider describes it.
 *
 * @param refreshToken empty if there is none
 */
public record Identity(String subject, String user, List<String> groups, String refreshToken) {

    static Identity of(JWTClaimsSet claims, ProviderSettings settings, String refreshToken) {
        Object groups = claim(claims.getClaims(), settings.groupsClaim());
        return new Identity(claims.getSubject(),
                claim(claims.getClaims(), settings.userClaim()) instanceof String name && !name.isBlank() ? name
                        : claims.getSubject(),
                (groups instanceof Collection<?> several ? several.stream() : Stream.ofNullable(groups))
                        .filter(String.class::isInstance).map(String.class::cast).toList(), refreshToken);
    }

    /** A dot leads into an object, as in {@code realm_access.roles}, unless it is part of a claim's name. */
    private static Object claim(Map<?, ?> claims, String name) {
        int dot = name.indexOf('.');
        return !claims.containsKey(name) && dot > 0 && claims.get(name.substring(0, dot)) instanceof Map<?, ?> inner
                ? claim(inner, name.substring(dot + 1)) : claims.get(name);
    }

    @Override
    public String toString() {
        return "Identity[" + user + "]";
    }
}
