// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.html;

import io.github.backstop.common.ServerProperties;

/** Links a trace id to the administrator's tracing system. */
public final class TraceLinks {
    public static final String PROPERTY = "backstop.trace.url";

    private static final String PLACEHOLDER = "{traceId}";

    private TraceLinks() {
    }

    /** Returns an empty string if the property is not set, or is invalid. */
    public static String href(String traceId) {
        return problem().isEmpty() ? template().replace(PLACEHOLDER, traceId) : "";
    }

    /** Returns why the property is invalid, or an empty string. */
    public static String problem() {
        String template = template();
        return template.isEmpty() || (template.matches("https?://\\S+") && template.contains(PLACEHOLDER)) ? ""
                : PROPERTY + " must be an http or https URL that contains " + PLACEHOLDER + ".";
    }

    private static String template() {
        return ServerProperties.ofThisServer().get(PROPERTY).orElse("").strip();
    }
}
