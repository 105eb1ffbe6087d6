// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.console.privacy.LimitedView;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.text.Audience;
import io.github.backstop.console.text.CommandText;
import io.github.backstop.console.text.PlainText;
import io.github.backstop.console.web.ApiAnswer;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import java.lang.annotation.Annotation;
import java.nio.charset.StandardCharsets;

/** Writes a resource's record as JSON, or as text if the Accept header starts with {@code text/plain}. */
@Provider
public class AnswerWriter implements ContainerResponseFilter {

    public static final String JSON = "application/json;charset=UTF-8";
    public static final String TEXT = "text/plain;charset=UTF-8";

    @Context
    private HttpServletRequest request;

    @Override
    public void filter(ContainerRequestContext context, ContainerResponseContext response) {
        Object answer = response.getEntity();
        if (answer instanceof Record || answer instanceof JsonObject) {
            ProgressHeaders.add(answer, response.getHeaders());
            ProgressHeaders.addTold(request, response.getHeaders());
            response.setEntity(bytes(answer, request), new Annotation[0], MediaType.valueOf(type(request)));
        }
    }

    public static String type(HttpServletRequest request) {
        return ApiAnswer.wantsText(request) ? TEXT : JSON;
    }

    static byte[] bytes(Object whole, HttpServletRequest request) {
        Object answer = LimitedView.of(whole, Caller.of(request).operator());
        if (!ApiAnswer.wantsText(request)) {
            return SafeText.line(RecordJson.object(answer)).getBytes(StandardCharsets.UTF_8);
        }
        JsonObject shown = PortTextView.of(RecordJson.object(TextViews.of(answer)));
        // The command prints what was not read from the headers.
        return (Audience.of(request) == Audience.COMMAND ? CommandText.of(shown)
                : PlainText.of(shown) + TextViews.unread(answer)).getBytes(StandardCharsets.UTF_8);
    }
}
