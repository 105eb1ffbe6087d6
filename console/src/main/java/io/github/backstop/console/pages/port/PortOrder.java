// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.console.pages.html.Link;
import io.github.backstop.console.pages.html.Visit;
import java.time.Instant;
import java.util.Comparator;
import java.util.function.ToLongFunction;

/** The order of the overview. Each column starts with its worst value, and names with A. */
public record PortOrder(String column, boolean reversed) {

    static PortOrder of(Visit visit) {
        return new PortOrder(visit.choice("sort", "state", "name", "queue", "waiting", "backedOut", "deadLettered",
                "oldest"), visit.choice("reverse", "false", "true").equals("true"));
    }

    /** Returns where a click on a column's heading leads. */
    public String href(String clicked) {
        return Link.to("./").with("sort", clicked).with("reverse", clicked.equals(column) && !reversed ? "true" : "")
                .href();
    }

    public String direction() {
        return (column.equals("name") || column.equals("queue")) == reversed ? "descending" : "ascending";
    }

    Comparator<PortRow> comparator() {
        Comparator<PortRow> order = switch (column) {
            case "name" -> Comparator.comparing(PortRow::name);
            case "queue" -> Comparator.comparing(row -> row.port().destination());
            case "waiting" -> largestFirst(row -> row.waiting().value());
            case "backedOut" -> largestFirst(row -> row.backedOut().value());
            case "deadLettered" -> largestFirst(row -> row.deadLettered().value());
            case "oldest" -> Comparator.comparing(row -> row.oldest().orElse(Instant.MAX));
            default -> Comparator.comparing((PortRow row) -> row.fleet().rank(row.needsAttention()))
                    .thenComparing(largestFirst(PortOrder::affected));
        };
        return (reversed ? order.reversed() : order).thenComparing(PortRow::name);
    }

    /** The backlog of a running port does not count, or healthy rows would change places at each refresh. */
    private static long affected(PortRow row) {
        if (row.isDown()) {
            return row.failed() + Math.max(0, row.waiting().value());
        }
        return row.failing() > 0 ? row.failing() : row.failed();
    }

    private static Comparator<PortRow> largestFirst(ToLongFunction<PortRow> value) {
        return Comparator.comparingLong(value).reversed();
    }
}
