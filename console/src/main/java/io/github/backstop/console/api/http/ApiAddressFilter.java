// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rewrites a request's address before the REST runtime reads it. A form may stand in for the query, which is too short
 * for a large selection. It is a servlet filter because Liberty's JAX-RS 2.1 lets no filter change the query.
 */
@WebFilter("/api/*")
public class ApiAddressFilter extends HttpFilter {

    private static final long serialVersionUID = 1L;
    private static final String UNREADABLE_FORM = ApiAddressFilter.class.getName() + ".unreadableForm";
    private static final int MAX_FORM_BYTES = 1_000_000;
    private static final Pattern NAMED_LIKE_AN_ACTION =
            Pattern.compile("(/api/ports/.+)/((?:start|stop)(?:-everywhere)?|queue-work)$");

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String query = request.getQueryString();
        String type = Objects.requireNonNullElse(request.getHeader(HttpHeaders.CONTENT_TYPE), "");
        if (request.getMethod().equals("POST") && type.startsWith(MediaType.APPLICATION_FORM_URLENCODED)) {
            try {
                query = withForm(query, request);
            } catch (IllegalArgumentException unreadable) {
                request.setAttribute(UNREADABLE_FORM, unreadable);
            }
        }
        chain.doFilter(new Rewritten(request, query), response);
    }

    /** Called inside the REST runtime, so that the refusal is answered and logged like any other. */
    static void requireReadableForm(HttpServletRequest request) {
        if (request.getAttribute(UNREADABLE_FORM) instanceof IllegalArgumentException unreadable) {
            throw unreadable;
        }
    }

    private static String withForm(String query, HttpServletRequest request) throws IOException {
        byte[] form = request.getInputStream().readNBytes(MAX_FORM_BYTES + 1);
        if (form.length > MAX_FORM_BYTES || form.length < request.getContentLengthLong()) {
            throw new IllegalArgumentException("the form is incomplete, or longer than " + MAX_FORM_BYTES + " bytes");
        }
        if (form.length == 0) {
            return query;
        }
        String fields = Stream.of(new String(form, StandardCharsets.UTF_8).split("&", -1))
                .map(ApiAddressFilter::encoded).collect(Collectors.joining("&"));
        return query == null || query.isEmpty() ? fields : query + "&" + fields;
    }

    /** {@code curl -d} sends spaces and quotes as they are, which a URI does not allow. */
    private static String encoded(String field) {
        return Stream.of(field.split("=", 2)).map(part -> URLDecoder.decode(part, StandardCharsets.UTF_8))
                .map(part -> URLEncoder.encode(part, StandardCharsets.UTF_8)).collect(Collectors.joining("="));
    }

    private static final class Rewritten extends HttpServletRequestWrapper {
        private final String query;

        Rewritten(HttpServletRequest request, String query) {
            super(request);
            this.query = query;
        }

        @Override
        public String getQueryString() {
            return query;
        }

        @Override
        public String getRequestURI() {
            return unambiguous(super.getRequestURI());
        }

        @Override
        public StringBuffer getRequestURL() {
            return new StringBuffer(unambiguous(super.getRequestURL().toString()));
        }

        /** REST matches the path before the method, and would take GET of the port "lp/stop" for an action. */
        private String unambiguous(String address) {
            return getMethod().equals("GET") ? NAMED_LIKE_AN_ACTION.matcher(address).replaceFirst("$1%2F$2") : address;
        }
    }
}
