// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.console.pages.html.ViewServlet;
import jakarta.inject.Inject;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.List;

/** Serves a page with these services, which it injects as the container would. */
public record Pages(List<Object> services) {

    public String html(ViewServlet servlet, Http http) throws IOException, IllegalAccessException {
        for (Field field : servlet.getClass().getDeclaredFields()) {
            if (field.isAnnotationPresent(Inject.class)) {
                field.setAccessible(true);
                field.set(servlet, services.stream().filter(field.getType()::isInstance).findFirst().orElseThrow());
            }
        }
        servlet.doGet(http.request(), http.response());
        return http.body.toString();
    }

    /** Returns what a reader sees of it. */
    public static String text(String html) {
        return html.replaceAll("<[^>]*>", " ").replace("&#39;", "'").replaceAll("\\s+", " ");
    }
}
