// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.Map;

/** Recognises a bean that was written for IBM's resource adapter, without its server's configuration. */
public final class IbmAdapter {
    /** The activation property that names a bean's adapter. In an archive alone, the reader keeps only IBM's. */
    public static final String PROPERTY = "resourceAdapter";

    private IbmAdapter() { }

    /** An adapter's name can be anything, even an expression, but other providers have no queue manager. */
    public static boolean isNamed(String adapter, Map<String, String> activation) {
        return !adapter.isEmpty() && !adapter.contains("backstop")
                && (DestinationDefinition.isMqAdapter(adapter) || activation.containsKey("queueManager"));
    }
}
