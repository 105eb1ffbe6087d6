// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.sequences.Pool;

/** Defines each {@link Pool} that the production set-up lacks, in a server's own language. */
final class FurtherPools {

    private static final String PAYARA = """
            create-connector-connection-pool --raname backstop --connectiondefinition jakarta.jms.ConnectionFactory \
            --transactionsupport XATransaction --property shareDeliverySession=false:applicationSessions=WEBSPHERE own
            create-connector-resource --poolname own jms/unshared
            create-connector-connection-pool --raname backstop --connectiondefinition jakarta.jms.ConnectionFactory \
            --transactionsupport LocalTransaction local
            create-connector-resource --poolname local jms/local
            create-connector-connection-pool --raname backstop --connectiondefinition jakarta.jms.ConnectionFactory \
            --transactionsupport NoTransaction untransacted
            create-connector-resource --poolname untransacted jms/untransacted
            """;
    /** WildFly sets the transaction support for a whole adapter. */
    private static final String WILDFLY = """
            ./connection-definitions=own:add(jndi-name=java:/jms/unshared, use-ccm=false, no-recovery=true, \
            class-name=io.github.backstop.ra.outbound.BackstopManagedConnectionFactory)
            ./connection-definitions=own/config-properties=shareDeliverySession:add(value=false)
            ./connection-definitions=own/config-properties=applicationSessions:add(value=WEBSPHERE)
            cd /subsystem=resource-adapters
            ./resource-adapter=local:add(archive=backstop.rar, transaction-support=LocalTransaction)
            cd resource-adapter=local
            ./config-properties=channel:add(value="${env.MQ_CHANNEL}")
            ./config-properties=connectionNameList:add(value="${env.MQ_ADDRESSES}")
            ./connection-definitions=local:add(jndi-name=java:/jms/local, use-ccm=false, \
            class-name=io.github.backstop.ra.outbound.BackstopManagedConnectionFactory)
            """;
    private static final String LIBERTY = """
            <jmsConnectionFactory jndiName="jms/unshared">
              <properties.backstop shareDeliverySession="false" applicationSessions="WEBSPHERE"/>
            </jmsConnectionFactory>
            <jmsConnectionFactory jndiName="jms/local" transactionSupport="LocalTransaction">
              <properties.backstop/>
            </jmsConnectionFactory>
            """;

    private FurtherPools() { }

    static String of(BeanServer server) {
        if (server.isPayara()) {
            return PAYARA;
        }
        return server == BeanServer.WILDFLY ? WILDFLY : LIBERTY;
    }
}
