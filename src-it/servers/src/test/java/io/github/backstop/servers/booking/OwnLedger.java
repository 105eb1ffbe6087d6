// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.annotation.sql.DataSourceDefinition;
import jakarta.ejb.Stateless;

/** Defines a data source for another user than that of the domain's pool. */
@DataSourceDefinition(name = "java:global/jdbc/own", className = "io.github.backstop.postgresql.BackstopXADataSource",
        url = "${ENV=DB_URL}", serverName = "", user = "clerk", password = "clerk")
@Stateless
public class OwnLedger { }
