// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import io.github.backstop.jdbc.internal.BranchCompleter;
import io.github.backstop.jdbc.internal.CrashRecoveryGate;
import io.github.backstop.jdbc.internal.DecisionFiles;
import io.github.backstop.jdbc.internal.FailureNotes;
import io.github.backstop.jdbc.internal.TrialScans;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Hashtable;
import javax.naming.Context;
import javax.naming.Name;
import javax.naming.Reference;
import javax.naming.StringRefAddr;
import javax.naming.spi.ObjectFactory;
import javax.sql.XAConnection;
import org.postgresql.core.BaseConnection;
import org.postgresql.xa.PGXADataSource;

/**
 * Use this class in place of {@link PGXADataSource}, with the same properties. If the database stops or the connection
 * breaks during a two-phase commit, it carries out the transaction manager's decision on a new connection as soon as
 * the database is back. Until then the transaction manager gets {@code XAER_RMFAIL}.
 *
 * <p>It refuses to commit a transaction that may have lost a write because the application caught an SQL failure.
 */
public class BackstopXADataSource extends PGXADataSource implements ObjectFactory {
    private static final String STATE_DIRECTORY = "stateDirectory";

    private volatile String stateDirectory = "";

    /** Creates a data source with the driver's defaults. */
    public BackstopXADataSource() {
        // servers set the properties
    }

    /** Returns the directory that was set, or an empty string for the default. */
    public String getStateDirectory() {
        return stateDirectory;
    }

    /**
     * Sets the directory below which unfinished decisions survive a restart. The default is {@code backstop} in the
     * server's data directory.
     *
     * @throws IllegalArgumentException if the path is neither empty nor absolute
     */
    public void setStateDirectory(String directory) {
        stateDirectory = DecisionFiles.checked(directory);
    }

    @Override
    public XAConnection getXAConnection(String user, String password) throws SQLException {
        PostgresLogin login = new PostgresLogin(getUrl(), user, password,
                DecisionFiles.of(stateDirectory, "postgresql", System.getProperties()));
        BranchCompleter.resume(login);
        CrashRecoveryGate gate = CrashRecoveryGate.forCaller(login);
        try {
            return gate.connect(() -> connect(login, gate));
        } catch (SQLException e) {
            throw FailureNotes.unreachable(login.account(), e);
        }
    }

    private XAConnection connect(PostgresLogin login, CrashRecoveryGate gate) throws SQLException {
        Connection physical = TrialScans.observe(login, () -> getConnection(login.user(), login.password()));
        try {
            return new PostgresConnection(physical.unwrap(BaseConnection.class), login, gate);
        } catch (SQLException | RuntimeException e) {
            physical.close();
            throw e;
        }
    }

    @Override
    public String getDescription() {
        return super.getDescription() + ", with Backstop's completion of interrupted transactions";
    }

    /** The driver's factory creates only the driver's class. */
    @Override
    protected Reference createReference() {
        return new Reference(getClass().getName(), new StringRefAddr(STATE_DIRECTORY, stateDirectory),
                BackstopXADataSource.class.getName(), null);
    }

    /** Creates a data source from the result of {@link #getReference}, for JNDI. Returns null for anything else. */
    @Override
    public Object getObjectInstance(Object object, Name name, Context context, Hashtable<?, ?> environment) {
        if (!(object instanceof Reference reference)
                || !BackstopXADataSource.class.getName().equals(reference.getClassName())) {
            return null;
        }
        BackstopXADataSource source = new BackstopXADataSource();
        source.setFromReference(reference);
        if (reference.get(STATE_DIRECTORY) instanceof StringRefAddr directory) {
            source.setStateDirectory((String) directory.getContent());
        }
        return source;
    }
}
