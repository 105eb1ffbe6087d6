// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prepares a request for matching. A form may stand in for the query, which is too short for a large selection. */
@Provider
@PreMatching
public class RequestNormalizer implements ContainerRequestFilter {

    private static final int MAX_FORM_BYTES = 1_000_000;
    private static final Pattern NAMED_LIKE_AN_ACTION =
            Pattern.compile("([^?]*/api/ports/[^?]+)/((?:(?:start|stop)(?:-everywhere)?|queue-work)(?:\\?.*)?)");

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        // AnswerWriter chooses the format, and no Accept header is refused
        request.getHeaders().putSingle(HttpHeaders.ACCEPT, MediaType.WILDCARD);
        // Jakarta REST matches the path before the method, and would take GET of the port "lp/stop" for an action
        Matcher port = NAMED_LIKE_AN_ACTION.matcher(request.getUriInfo().getRequestUri().toString());
        if (request.getMethod().equals("GET") && port.matches()) {
            request.setRequestUri(URI.create(port.group(1) + "%2F" + port.group(2)));
        }
        String type = Objects.requireNonNullElse(request.getHeaderString(HttpHeaders.CONTENT_TYPE), "");
        if (request.getMethod().equals("POST") && type.startsWith(MediaType.APPLICATION_FORM_URLENCODED)) {
            moveFormToQuery(request);
        }
    }

    private static void moveFormToQuery(ContainerRequestContext request) throws IOException {
        byte[] form = request.getEntityStream().readNBytes(MAX_FORM_BYTES + 1);
        if (form.length > MAX_FORM_BYTES || form.length < request.getLength()) {
            throw new IllegalArgumentException("the form is incomplete, or longer than " + MAX_FORM_BYTES + " bytes");
        }
        request.setEntityStream(InputStream.nullInputStream());
        if (form.length > 0) {
            URI uri = request.getUriInfo().getRequestUri();
            String fields = Stream.of(new String(form, StandardCharsets.UTF_8).split("&", -1))
                    .map(RequestNormalizer::encoded).collect(Collectors.joining("&"));
            request.setRequestUri(URI.create(uri + (uri.getRawQuery() == null ? "?" : "&") + fields));
        }
    }

    /** {@code curl -d} sends spaces and quotes as they are, which a URI does not allow. */
    private static String encoded(String field) {
        return Stream.of(field.split("=", 2)).map(part -> URLDecoder.decode(part, StandardCharsets.UTF_8))
                .map(part -> URLEncoder.encode(part, StandardCharsets.UTF_8)).collect(Collectors.joining("="));
    }
}
