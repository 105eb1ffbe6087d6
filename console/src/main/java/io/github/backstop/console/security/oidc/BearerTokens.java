// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.nimbusds.oauth2.sdk.TokenIntrospectionRequest;
import com.nimbusds.oauth2.sdk.TokenIntrospectionResponse;
import com.nimbusds.oauth2.sdk.token.BearerAccessToken;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks access tokens, which must be signed JWTs. A signature outlives its user, so the provider is also asked whether
 * the token is still active, if it offers that (RFC 7662).
 */
final class BearerTokens {

    /** RFC 9068, section 4, requires both spellings. */
    private static final JOSEObjectType ACCESS_TOKEN = new JOSEObjectType("at+jwt");
    private static final JOSEObjectType ACCESS_TOKEN_IN_FULL = new JOSEObjectType("application/at+jwt");
    /** RFC 9068, Okta, Entra ID's versions 1 and 2, and AD FS. */
    private static final List<String> ACCESS_CLAIMS = List.of("scope", "client_id", "scp", "cid", "appid", "azpacr");
    private static final List<String> ID_CLAIMS = List.of("at_hash", "c_hash");

    private final ProviderSettings settings;
    private final Duration recheck;
    private final InstantSource clock;
    /** When the provider last called each token active. */
    private final Map<String, Instant> active = new ConcurrentHashMap<>();

    BearerTokens(ProviderSettings settings, Duration recheck, InstantSource clock) {
        this.settings = settings;
        this.recheck = recheck;
        this.clock = clock;
    }

    Identity verify(String token, Discovery provider) throws LoginRefusedException, ProviderUnavailableException {
        JWTClaimsSet claims = claims(token, provider);
        requireIssuer(claims, provider);
        if (mayBeIdToken(token, claims, provider)) {
            throw new LoginRefusedException("it is an ID token, or has no claim that only an access token has, such as "
                    + "scope; send the access token");
        }
        if (claims.getSubject() == null && claims.getClaim("appid") == null) { // AD FS sends no subject by default
            throw new LoginRefusedException("it names no subject");
        }
        URI endpoint = provider.metadata().getIntrospectionEndpointURI();
        Instant now = clock.instant();
        active.values().removeIf(checked -> !now.isBefore(checked.plus(recheck)));
        if (endpoint != null && provider.client().isPresent() && !active.containsKey(token)) {
            introspect(new TokenIntrospectionRequest(endpoint, provider.client().get(), new BearerAccessToken(token)));
            active.put(token, now);
        }
        return Identity.of(claims.getClaims(), settings, "");
    }

    private static void requireIssuer(JWTClaimsSet claims, Discovery provider) throws LoginRefusedException {
        String issuer = claims.getIssuer();
        if (!provider.accessTokenIssuer().equals(issuer)) {
            throw new LoginRefusedException("its issuer is " + issuer + ", and access tokens must come from "
                    + provider.accessTokenIssuer() + (String.valueOf(issuer).startsWith("https://sts.windows.net/")
                            ? "; set requestedAccessTokenVersion to 2 in the application's manifest in Entra ID" : ""));
        }
    }

    /**
     * An ID token proves only that somebody once logged in. No claim marks it with every provider, so a token for the
     * client itself must show that it is an access token.
     */
    private boolean mayBeIdToken(String token, JWTClaimsSet claims, Discovery provider) {
        if (ID_CLAIMS.stream().anyMatch(claims.getClaims()::containsKey) || "ID".equals(claims.getClaim("typ"))) {
            return true;
        }
        boolean ownIssuer = !provider.accessTokenIssuer().equals(provider.metadata().getIssuer().getValue());
        if (ownIssuer || !claims.getAudience().contains(settings.clientId()) || "Bearer".equals(claims.getClaim("typ"))
                || hasAccessTokenHeader(token)) {
            return false;
        }
        return claims.getClaim("nonce") != null || ACCESS_CLAIMS.stream().noneMatch(claims.getClaims()::containsKey);
    }

    private static boolean hasAccessTokenHeader(String token) {
        try {
            JOSEObjectType type = JWTParser.parse(token).getHeader().getType();
            return ACCESS_TOKEN.equals(type) || ACCESS_TOKEN_IN_FULL.equals(type);
        } catch (ParseException malformed) {
            return false;
        }
    }

    private JWTClaimsSet claims(String token, Discovery provider)
            throws LoginRefusedException, ProviderUnavailableException {
        DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
        processor.setJWSTypeVerifier(
                new DefaultJOSEObjectTypeVerifier<>(JOSEObjectType.JWT, ACCESS_TOKEN, ACCESS_TOKEN_IN_FULL, null));
        processor.setJWSKeySelector(provider.keys());
        processor.setJWTClaimsSetVerifier(
                new DefaultJWTClaimsVerifier<>(settings.audience(), null, Set.of("iss", "exp")));
        try {
            return processor.process(token, null);
        } catch (ParseException malformed) {
            throw new LoginRefusedException("it is not a JSON Web Token", malformed);
        } catch (BadJOSEException invalid) {
            throw new LoginRefusedException(invalid.getMessage(), invalid);
        } catch (JOSEException noKeys) {
            throw new ProviderUnavailableException(settings, noKeys);
        }
    }

    private void introspect(TokenIntrospectionRequest request)
            throws LoginRefusedException, ProviderUnavailableException {
        TokenIntrospectionResponse answer;
        try {
            answer = TokenIntrospectionResponse.parse(Discovery.send(request));
        } catch (IOException | com.nimbusds.oauth2.sdk.ParseException e) {
            throw new ProviderUnavailableException(settings, e);
        }
        if (!answer.indicatesSuccess()) {
            throw new ProviderUnavailableException(settings,
                    IdentityProvider.describe(answer.toErrorResponse().getErrorObject()));
        }
        if (!answer.toSuccessResponse().isActive()) {
            throw new LoginRefusedException("the provider says that it is no longer active");
        }
    }
}
