// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.database;

import static javax.transaction.xa.XAResource.XA_OK;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** A transaction branch that has inserted a row into the table booking. The test is its transaction manager. */
public record Branch(Xid id, XAResource resource) {
    public interface Call {
        void run() throws XAException;
    }

    public static Branch insert(XAConnection connection, Xid id, String row) throws SQLException, XAException {
        Branch branch = new Branch(id, connection.getXAResource());
        try (Connection handle = connection.getConnection()) {
            branch.resource.start(id, XAResource.TMNOFLAGS);
            try (PreparedStatement statement = handle.prepareStatement("insert into booking values (?)")) {
                statement.setString(1, row);
                statement.execute();
            }
            branch.resource.end(id, XAResource.TMSUCCESS);
        }
        return branch;
    }

    /** Returns XA_OK only for success, although some drivers fail with its number. */
    public static int codeOf(Call call) {
        try {
            call.run();
            return XA_OK;
        } catch (XAException e) {
            return e.errorCode == XA_OK ? Integer.MIN_VALUE : e.errorCode;
        }
    }

    public void prepare() throws XAException {
        resource.prepare(id);
    }

    public Branch prepared() throws XAException {
        prepare();
        return this;
    }

    public void commit() throws XAException {
        resource.commit(id, false);
    }

    public void rollback() throws XAException {
        resource.rollback(id);
    }
}
