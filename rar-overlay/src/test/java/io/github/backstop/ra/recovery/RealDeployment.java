// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import io.github.backstop.jdbc.CompletingXADataSource;
import io.github.backstop.jdbc.internal.DatabaseBranch;
import io.github.backstop.jdbc.internal.DatabaseTransactionsMXBean;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.xa.BranchCompleter;
import io.github.backstop.ra.xa.BranchGuard;
import io.github.backstop.ra.xa.CrashRecoveryGate;
import io.github.backstop.ra.xa.PendingBranch;
import io.github.backstop.ra.xa.TransactionsMXBean;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The data source, and the adapter's transaction classes as its connection factory uses them. */
public final class RealDeployment implements Deployment {
    private final BackstopResourceAdapter adapter = new BackstopResourceAdapter();
    // these hold only settings, which are slow to check
    private final Map<String, ConnectionSettings> queueManagers = new HashMap<>();
    private final Map<String, CompletingXADataSource> databases = new HashMap<>();

    @Override
    public void start(List<String> names) {
        BranchCompleter.shared().start(adapter);
        names.forEach(name -> BranchCompleter.shared().offer(settings(name)));
    }

    @Override
    public void stop() {
        BranchCompleter.shared().stop(adapter);
    }

    private ConnectionSettings settings(String name) {
        return queueManagers.computeIfAbsent(name, absent -> {
            BackstopResourceAdapter bean = new BackstopResourceAdapter();
            bean.setQueueManager(name);
            return ConnectionSettings.of(bean, null);
        });
    }

    @Override
    public Link queueManager(String name) throws JMSException {
        ConnectionSettings settings = settings(name);
        MqConnections connections = new MqConnections(settings);
        CrashRecoveryGate gate = CrashRecoveryGate.shared();
        XAConnection connection = gate.isRecovering()
                ? gate.connect(settings, () -> connections.xaConnection(name), made -> name)
                : connections.xaConnection(name);
        return new Link(BranchGuard.at(name, settings, "pool").wrap(connection.createXASession().getXAResource()),
                connection);
    }

    @Override
    public Link database(String name) throws SQLException {
        var connection = databases.computeIfAbsent(name, absent -> {
            CompletingXADataSource source = new CompletingXADataSource();
            source.setUniqueName(name);
            source.setXaDataSourceClass(ModelDriver.class.getName());
            source.setDatabaseName(name);
            source.setWatchSeconds(1);
            return source;
        }).getXAConnection();
        return new Link(connection.getXAResource(), connection::close);
    }

    @Override
    public List<String> pending(Object bean) {
        if (bean instanceof TransactionsMXBean status) {
            return status.getPendingBranches().stream().map(PendingBranch::queueManager).toList();
        }
        return bean instanceof DatabaseTransactionsMXBean status
                ? status.getPendingBranches().stream().map(DatabaseBranch::database).toList() : List.of();
    }
}
