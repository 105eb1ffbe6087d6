// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.nio.file.Path;

/** Payara 7, which Maven Central has as Micro and embedded. */
final class Payara7 {
    private Payara7() { }

    static Path jar() {
        return Site.server("payara7-micro.jar");
    }

    /** It needs Java 21 or later, and the tests themselves run on 17. */
    static Path java() {
        return CurrentJava.java();
    }
}
