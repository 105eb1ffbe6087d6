// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import java.util.Locale;

/** Lets IBM's client connect in locales such as Turkish, where it fails with reason 2594. */
public final class ClientLocale {

    private ClientLocale() {
    }

    /**
     * Makes English the JVM's default locale if the current one does not map between {@code i} and {@code I}. The
     * locales for display and formatting stay. This affects the whole JVM, so call it only from a {@code main} method.
     */
    public static void useEnglishCaseRules() {
        if (!"i".toUpperCase(Locale.getDefault()).equals("I")) {
            Locale display = Locale.getDefault(Locale.Category.DISPLAY);
            Locale format = Locale.getDefault(Locale.Category.FORMAT);
            Locale.setDefault(Locale.ENGLISH);
            Locale.setDefault(Locale.Category.DISPLAY, display);
            Locale.setDefault(Locale.Category.FORMAT, format);
        }
    }
}
