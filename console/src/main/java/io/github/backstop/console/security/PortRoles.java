// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import java.util.List;
import java.util.stream.Stream;

/** The ports on which somebody is a viewer or an operator. Each entry is a name, or the start of names and a star. */
public record PortRoles(List<String> viewer, List<String> operator) {

    /** Stands for all ports at once, as in a query that names none. Only a lone star matches it. */
    public static final String ALL = "";
    static final PortRoles NONE = new PortRoles(List.of(), List.of());

    public PortRoles {
        viewer = List.copyOf(viewer);
        operator = List.copyOf(operator);
    }

    static PortRoles of(boolean operator, List<String> ports) {
        return operator ? new PortRoles(List.of(), ports) : new PortRoles(ports, List.of());
    }

    static PortRoles onAllPorts(boolean operator) {
        return of(operator, List.of("*"));
    }

    public boolean sees(String port) {
        return matches(viewer, port) || operates(port);
    }

    public boolean operates(String port) {
        return matches(operator, port);
    }

    /** Returns whether the role differs from port to port. */
    public boolean isLimited() {
        return !operates(ALL) && !(operator.isEmpty() && sees(ALL));
    }

    public boolean operatesAllItSees() {
        return !operator.isEmpty() && viewer.stream().allMatch(this::operates);
    }

    PortRoles and(PortRoles other) {
        return new PortRoles(union(viewer, other.viewer), union(operator, other.operator));
    }

    /** Such as {@code backstop-operator on LP.A, LP.B}. */
    public String description() {
        if (!isLimited()) {
            return operator.isEmpty() ? Caller.VIEWER_ROLE : Caller.OPERATOR_ROLE;
        }
        return String.join("; ", Stream.concat(describe(Caller.OPERATOR_ROLE, operator),
                describe(Caller.VIEWER_ROLE, viewer)).toList());
    }

    private static Stream<String> describe(String role, List<String> ports) {
        return ports.isEmpty() ? Stream.empty() : Stream.of(role + " on " + String.join(", ", ports));
    }

    private static List<String> union(List<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).distinct().toList();
    }

    private static boolean matches(List<String> patterns, String port) {
        return patterns.stream().anyMatch(pattern -> pattern.endsWith("*")
                ? port.startsWith(pattern.substring(0, pattern.length() - 1)) : pattern.equals(port));
    }
}
