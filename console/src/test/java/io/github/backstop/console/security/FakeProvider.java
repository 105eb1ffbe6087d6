// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** An identity provider with one user, for the answers that a real one does not give. Refresh tokens work once. */
final class FakeProvider implements AutoCloseable {

    final ECKey key = newKey();
    final AtomicInteger refreshes = new AtomicInteger();
    volatile boolean down;
    volatile boolean removed;
    /** The path whose answer is valid, but has a megabyte of padding. */
    volatile String oversized = "";
    volatile String ownName;
    volatile List<String> groups = List.of(Caller.OPERATOR_ROLE);
    volatile boolean refreshesIdToken = true;
    /** Further fields of its metadata. */
    final Map<String, Object> published = new ConcurrentHashMap<>();
    volatile UnaryOperator<JWTClaimsSet.Builder> idToken = UnaryOperator.identity();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    FakeProvider() throws IOException {
        server.createContext("/", this::serve);
        server.start();
        ownName = issuer();
    }

    static ECKey newKey() {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID("1").generate();
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
    }

    static String sign(JWTClaimsSet.Builder claims, ECKey with) {
        return sign(claims, with, null);
    }

    static String sign(JWTClaimsSet.Builder claims, ECKey with, JOSEObjectType type) {
        try {
            SignedJWT token = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("1").type(type).build(),
                    claims.build());
            token.sign(new ECDSASigner(with));
            return token.serialize();
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
    }

    String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns those of an access token. */
    JWTClaimsSet.Builder claims() {
        return idClaims().claim("scope", "openid");
    }

    JWTClaimsSet.Builder idClaims() {
        long now = Instant.now().getEpochSecond();
        return new JWTClaimsSet.Builder().issuer(issuer()).audience("console").subject("4711").claim("iat", now)
                .claim("exp", now + 3600).claim("preferred_username", "olga").claim("groups", groups);
    }

    private void serve(HttpExchange exchange) throws IOException {
        Map<String, List<String>> form = URLUtils.parseParameters(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        Map<String, ?> answer = down ? Map.of() : switch (exchange.getRequestURI().getPath()) {
            case "/keys" -> new JWKSet(key).toJSONObject(true);
            case "/introspect" -> Map.of("active", !removed);
            case "/token" -> tokens(form);
            case "/userinfo" -> Map.of("sub", "4711", "groups", groups);
            default -> metadata();
        };
        byte[] body = (" ".repeat(exchange.getRequestURI().getPath().equals(oversized) ? 1024 * 1024 : 0)
                + JSONObjectUtils.toJSONString(answer)).getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(down ? 503 : answer.containsKey("error") ? 400 : 200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private Map<String, ?> metadata() {
        Map<String, Object> metadata = new HashMap<>(published);
        metadata.putAll(Map.of("issuer", ownName, "authorization_endpoint", issuer() + "/auth", "token_endpoint",
                issuer() + "/token", "introspection_endpoint", issuer() + "/introspect", "jwks_uri",
                issuer() + "/keys", "subject_types_supported", List.of("public")));
        return metadata;
    }

    /** The code is the nonce. */
    private Map<String, ?> tokens(Map<String, List<String>> form) {
        boolean refresh = form.containsKey("refresh_token");
        if (removed || (refresh && !form.get("refresh_token").contains("r" + refreshes.getAndIncrement()))) {
            return Map.of("error", "invalid_grant");
        }
        if (refresh && !refreshesIdToken) {
            return Map.of("token_type", "Bearer", "access_token", "a", "refresh_token", "r" + refreshes.get());
        }
        JWTClaimsSet.Builder claims = idClaims().claim("nonce", refresh ? null : form.get("code").get(0));
        return Map.of("token_type", "Bearer", "access_token", "a", "refresh_token", "r" + refreshes.get(),
                "id_token", sign(idToken.apply(claims), key));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
