// SPDX-License-Identifier: Apache-2.0
package com.microsoft.sqlserver.jdbc;

import java.sql.SQLException;

/** Has the name of the driver's exception, which the port matches as text. */
public final class SQLServerException extends SQLException {
    private static final long serialVersionUID = 1L;

    public SQLServerException(int code) {
        super("error " + code, "S0001", code);
    }
}
