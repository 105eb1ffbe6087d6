// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

/** Recommends Backstop's XA data source. It is written only for a cell, whose data sources are migrated. */
public final class PostgresAdvice {
    public static final String DRIVER_CLASS = "org.postgresql.xa.PGXADataSource";
    public static final String BACKSTOP_CLASS = "io.github.backstop.postgresql.BackstopXADataSource";
    /** Follows the subject of a finding. */
    public static final String TEXT = "uses PostgreSQL's own XA data source, with which a database stop during a "
            + "commit can lose a row. Name " + BACKSTOP_CLASS + " instead, and put backstop-postgresql.jar beside "
            + "the driver (libraries/postgresql/README.md)";

    private PostgresAdvice() { }
}
