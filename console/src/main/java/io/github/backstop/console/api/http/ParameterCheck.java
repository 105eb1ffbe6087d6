// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import io.github.backstop.console.text.InvalidRequestException;
import io.github.backstop.console.text.Wording;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Refuses what a resource method does not declare, before anything is read or changed. Jakarta REST would ignore a
 * misspelled {@code dryRun}, and read {@code dryRun=1} as false.
 */
@Provider
public class ParameterCheck implements ContainerRequestFilter {

    /** HTTP libraries add this one to bypass caches. */
    private static final String CACHE_BUSTER = "_";
    private static final int MAX_EMPTY_BODY = 8;

    @Context
    private ResourceInfo resource;

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        Method method = resource.getResourceMethod();
        if (method.getName().equals("getOpenApi")) {
            return; // OpenAPI tools add parameters of their own
        }
        List<DeclaredParameter> declared = DeclaredParameter.of(method);
        request.getUriInfo().getQueryParameters().forEach((name, values) -> {
            if (!name.equals(CACHE_BUSTER) && !name.isEmpty()) {
                declared.stream().filter(parameter -> parameter.name().equals(name)).findFirst()
                        .orElseThrow(() -> inapplicable(name, declared.stream().map(DeclaredParameter::name).toList()))
                        .check(values);
            }
        });
        if (request.getMethod().equals("POST") && !List.of(method.getParameterTypes()).contains(InputStream.class)) {
            requireEmpty(request.getEntityStream());
        }
    }

    public static IllegalArgumentException inapplicable(String name, List<String> applicable) {
        String takes = applicable.isEmpty() ? "no parameters" : String.join(", ", applicable);
        return new InvalidRequestException("%s does not apply to this request; %s", Wording.parameter(name),
                new Wording("it takes " + takes, "use the command of the console's release", "reload the page"));
    }

    public static IllegalArgumentException invalid(String name, String value, String expected) {
        return new InvalidRequestException("invalid value '%s' for %s: expected %s", value, Wording.parameter(name),
                expected);
    }

    public static IllegalArgumentException missing(String name) {
        return new InvalidRequestException("%s is required", Wording.parameter(name));
    }

    /** Some JSON clients send an empty object with every POST. */
    public static void requireEmpty(InputStream body) throws IOException {
        byte[] start = body.readNBytes(MAX_EMPTY_BODY + 1);
        if (start.length > MAX_EMPTY_BODY
                || !new String(start, StandardCharsets.UTF_8).matches("\\s*(\\{\\s*}|null)?\\s*")) {
            throw new IllegalArgumentException("this route takes no request body; pass parameters in the query string");
        }
    }

    public static String required(String name, String value) {
        if (value == null) {
            throw missing(name);
        }
        return value;
    }
}
