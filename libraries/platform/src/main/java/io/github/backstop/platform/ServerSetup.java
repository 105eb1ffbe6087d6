// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import javax.management.JMException;

/**
 * What is in force on this server for transactions and data sources. No standard API shows that.
 *
 * @param transactionTimeout the one in force; zero if there is none
 * @param savedTimeout       the one in the configuration, which Payara reads only when it boots
 * @param recovers           whether it recovers when it starts; Liberty otherwise does so at its next transaction
 * @param recoveryPools      Payara: those that recovery uses, or would use if this server had them
 * @param unrecovered        WildFly: Backstop's connection definitions that have no login for recovery
 * @param nodeId             the name that it gives its transaction branches; empty on Liberty
 * @param defaultNodeId      whether nobody has chosen that name, so that another server can have it too
 * @param member             empty for a server that stands alone
 * @param reloadRequired     WildFly: whether it has saved changes that it has not applied
 * @param micro              whether it is Payara Micro, which has no asadmin
 */
public record ServerSetup(Product server, Duration transactionTimeout, Duration savedTimeout, boolean recovers,
        List<RecoveryPool> recoveryPools, List<Factory> unrecovered, String nodeId, boolean defaultNodeId,
        Optional<DomainMember> member, boolean reloadRequired, List<JdbcPool> dataSources, RecoveryLimit recoveryLimit,
        boolean micro) {

    /**
     * @param address      of its connection definition, within a profile
     * @param queueManager empty if neither it nor its adapter names one
     * @param covered      whether another definition, which WildFly recovers, names the same queue manager
     */
    public record Factory(String jndiName, String address, String queueManager, boolean covered) { }

    /**
     * Returns empty on a server that Backstop does not know.
     *
     * @param context an object of the server's own classes
     * @throws IllegalStateException if this version of the server cannot be read
     */
    public static Optional<ServerSetup> read(Properties system, Object context) {
        Optional<Product> server = Product.server(system);
        try {
            return server.isEmpty() ? Optional.empty() : Optional.of(switch (server.get()) {
                case PAYARA -> PayaraSetup.read();
                case WILDFLY -> new WildFlySetup(ManagementFactory.getPlatformMBeanServer()).read();
                default -> LibertySetup.read(context.getClass());
            });
        } catch (ReflectiveOperationException | JMException | RuntimeException | LinkageError e) {
            throw new IllegalStateException(e.toString(), e);
        }
    }
}
