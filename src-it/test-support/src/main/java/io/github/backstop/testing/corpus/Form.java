// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.corpus;

import java.nio.charset.Charset;

/** How a sender writes an order. */
public record Form(Body body, CodePage codePage, Header header) {

    public enum CodePage {
        UTF_8(1208, "UTF-8"), EBCDIC(37, "IBM037"), UTF_16(1200, "UTF-16BE"), JAPANESE(943, "x-IBM943C"),
        CHINESE(1392, "GB18030");

        final int ccsid;
        private final String charset;

        CodePage(int ccsid, String charset) {
            this.ccsid = ccsid;
            this.charset = charset;
        }

        public Charset charset() {
            return Charset.forName(charset);
        }
    }

    /** The MQRFH2. A large one has 5 KB before the properties that matter. */
    public enum Header { NONE, SMALL, LARGE }

    public boolean hasProperties() {
        return header != Header.NONE;
    }
}
