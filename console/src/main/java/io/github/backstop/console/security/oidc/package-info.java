// SPDX-License-Identifier: Apache-2.0
/** OpenID Connect and OAuth 2.0 bearer tokens, by Nimbus's SDK. Nothing here knows the servlet API. */
package io.github.backstop.console.security.oidc;
