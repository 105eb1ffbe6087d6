// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import java.text.Normalizer;
import java.util.regex.Pattern;

/** Text that was copied from a page can differ invisibly from typed text. A rule would then hide nothing. */
final class PastedText {
    private static final Pattern SPACE = Pattern.compile("\\p{Zs}");
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");

    private PastedText() {
    }

    static String asItLooks(String text) {
        String visible = INVISIBLE.matcher(SPACE.matcher(text).replaceAll(" ")).replaceAll("");
        return Normalizer.normalize(visible, Normalizer.Form.NFC).strip();
    }
}
