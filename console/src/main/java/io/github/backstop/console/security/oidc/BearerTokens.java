// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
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
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks access tokens, which must be signed JWTs. A signature outlives its user, so the provider is also asked whether
 * the token is still active, if it offers that (RFC 7662).
 */
final class BearerTokens {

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
        // an ID token has the same issuer and audience, but proves only that somebody once logged in
        if (claims.getClaim("at_hash") != null || "ID".equals(claims.getClaim("typ"))) {
            throw new LoginRefusedException("it is an ID token; send the access token");
        }
        URI endpoint = provider.metadata().getIntrospectionEndpointURI();
        Instant now = clock.instant();
        active.values().removeIf(checked -> !now.isBefore(checked.plus(recheck)));
        if (endpoint != null && provider.client().isPresent() && !active.containsKey(token)) {
            introspect(new TokenIntrospectionRequest(endpoint, provider.client().get(), new BearerAccessToken(token)));
            active.put(token, now);
        }
        return Identity.of(claims, settings, "");
    }

    private JWTClaimsSet claims(String token, Discovery provider)
            throws LoginRefusedException, ProviderUnavailableException {
        DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
        processor.setJWSTypeVerifier(
                new DefaultJOSEObjectTypeVerifier<>(JOSEObjectType.JWT, new JOSEObjectType("at+jwt"), null));
        processor.setJWSKeySelector(provider.keys());
        processor.setJWTClaimsSetVerifier(new DefaultJWTClaimsVerifier<>(settings.audience(),
                new JWTClaimsSet.Builder().issuer(provider.metadata().getIssuer().getValue()).build(),
                Set.of("sub", "exp")));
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
