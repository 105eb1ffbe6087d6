// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.html;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.TemplateOutput;
import gg.jte.html.OwaspHtmlTemplateOutput;
import gg.jte.output.StringOutput;
import io.github.backstop.common.log.SafeText;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Renders the templates of {@code src/main/jte}, which the build has compiled. */
public final class Templates {

    private static final TemplateEngine ENGINE = TemplateEngine.createPrecompiled(null, ContentType.Html,
            Templates.class.getClassLoader(), "io.github.backstop.console.pages.templates");

    private Templates() { }

    public static void send(HttpServletResponse response, View view) throws IOException {
        String html = render(view);
        response.setContentType("text/html");
        response.setCharacterEncoding("UTF-8");
        response.getWriter().write(html);
    }

    static String render(View view) {
        StringOutput html = new StringOutput();
        ENGINE.render(view.template() + ".jte", view.model(), new VisibleControls(html));
        return html.toString();
    }

    /** Shows control and bidi characters as escapes. Attributes and text areas are submitted again, so stay exact. */
    private static final class VisibleControls extends OwaspHtmlTemplateOutput {

        private boolean exact;

        VisibleControls(TemplateOutput output) {
            super(output);
        }

        @Override
        public void setContext(String tagName, String attributeName) {
            exact = (attributeName != null && !attributeName.equals("title")) || "textarea".equals(tagName);
            super.setContext(tagName, attributeName);
        }

        @Override
        public void writeUserContent(String value) {
            super.writeUserContent(exact || value == null ? value : SafeText.lines(value));
        }
    }
}
