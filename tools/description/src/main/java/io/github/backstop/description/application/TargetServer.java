// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** A server that the migration writes files for. */
public enum TargetServer {
    PAYARA("Payara"), WILDFLY("WildFly"), LIBERTY("Liberty");

    public static final Set<TargetServer> ALL = Collections.unmodifiableSet(EnumSet.allOf(TargetServer.class));

    private final String title;

    TargetServer(String title) {
        this.title = title;
    }

    public Set<TargetServer> others() {
        return EnumSet.complementOf(EnumSet.of(this));
    }

    @Override
    public String toString() {
        return title;
    }
}
