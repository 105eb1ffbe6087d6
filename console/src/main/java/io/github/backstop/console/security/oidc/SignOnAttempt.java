// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.oidc;

import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;

/** The random values that tie the provider's answer to the browser that asked. */
public record SignOnAttempt(String state, String nonce, String verifier) {

    public static final String PATTERN = "[\\w-]{43}(?:\\.[\\w-]{43}){2}";

    public static SignOnAttempt random() {
        return new SignOnAttempt(new State().getValue(), new Nonce().getValue(), new CodeVerifier().getValue());
    }

    public static SignOnAttempt parse(String cookie) {
        String[] parts = cookie.split("\\.", -1);
        return new SignOnAttempt(parts[0], parts[1], parts[2]);
    }

    public String cookie() {
        return state + "." + nonce + "." + verifier;
    }
}
