// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

/** What a running adapter is made of, as {@code io.github.backstop:type=Release,id=...}. */
public interface ReleaseMXBean {

    /** Returns Backstop's version and commit. */
    String getAdapter();

    /** Returns the version of IBM's client; "unknown" if the server does not show it. */
    String getClient();
}
