// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.oidc;

import java.net.URI;
import java.util.Optional;

/**
 * The identity provider, and the console's registration with it.
 *
 * @param clientSecret empty for a public client
 * @param audience     that a bearer token must name
 */
public record ProviderSettings(URI issuer, String clientId, Optional<String> clientSecret, String scopes,
        String audience, String userClaim, String groupsClaim) {

    /** Without TLS, whoever is on the network could supply the signing keys. */
    public static URI issuer(String text) {
        URI uri = URI.create(text);
        boolean loopback = String.valueOf(uri.getHost()).matches("localhost|127(?:\\.\\d{1,3}){3}|\\[::1]");
        if (uri.getHost() == null || uri.getRawQuery() != null || uri.getRawFragment() != null
                || !("https".equals(uri.getScheme()) || (loopback && "http".equals(uri.getScheme())))) {
            throw new IllegalArgumentException("expected an https URL without a query; http is for loopback only");
        }
        return uri;
    }

    @Override
    public String toString() {
        return "ProviderSettings[" + clientId + " at " + issuer + "]";
    }
}
