// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The API packages that the new server has. */
public enum Namespace {
    JAKARTA, JAVAX;

    /** Returns the file name of Backstop's adapter for this namespace. */
    public String adapter() {
        return this == JAKARTA ? "backstop.rar" : "backstop-javax.rar";
    }

    /** Returns the servers that this edition of Backstop runs on. */
    public Set<TargetServer> servers() {
        return this == JAKARTA ? TargetServer.ALL : EnumSet.of(TargetServer.WILDFLY, TargetServer.LIBERTY);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
