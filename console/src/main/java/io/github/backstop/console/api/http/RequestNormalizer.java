// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;

/** Prepares a request for matching, after {@link ApiAddressFilter} has settled its address. */
@Provider
@PreMatching
public class RequestNormalizer implements ContainerRequestFilter {

    @Context
    private HttpServletRequest servletRequest;

    @Override
    public void filter(ContainerRequestContext request) {
        // AnswerWriter chooses the format, and no Accept header is refused
        request.getHeaders().putSingle(HttpHeaders.ACCEPT, MediaType.WILDCARD);
        ApiAddressFilter.requireReadableForm(servletRequest);
    }
}
