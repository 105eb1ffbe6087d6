// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import io.github.backstop.platform.PrivateName.SeenFrom;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;

/** Warns at start of each private name that the server or provider no longer has, and of what is lost with it. */
public final class PlatformCheck {
    private final Properties system;
    private final Optional<Product> server;
    private final AtomicBoolean beanSeen = new AtomicBoolean();
    private volatile boolean namesMissing;

    /** Takes the system properties. A server that is not recognised is not checked. */
    public PlatformCheck(Properties system) {
        this.system = system;
        server = Product.server(system);
    }

    /** A host inside a server's application uses none of that server's containers, and may not see their names. */
    public void hostStarts(Class<?> host) {
        clientStarts(host);
        PayaraDirectory.check(system);
    }

    /** Takes the adapter's class and the server's BootstrapContext. */
    public void adapterStarts(Class<?> adapter, Object context) {
        hostStarts(adapter);
        server.ifPresent(product -> {
            boolean api = product.check(SeenFrom.ADAPTER, adapter);
            boolean connectors = product.check(SeenFrom.CONTEXT, context.getClass());
            boolean pools = product != Product.PAYARA || payaraPoolsStart();
            boolean causes = product != Product.PAYARA || PayaraInvocation.FAILURE.check(Loss.COMMIT_CAUSE);
            namesMissing = !api || !connectors || !pools || !causes;
        });
    }

    private static boolean payaraPoolsStart() {
        boolean calls = PayaraCalls.MEMBERS.check(Loss.NESTED_SENDS);
        return PayaraLists.MEMBERS.check(Loss.KEPT_SESSIONS) && calls;
    }

    /** An archive that is built around another provider's adapter has no IBM client. */
    private static void clientStarts(Class<?> beside) {
        if (beside.getResource("/com/ibm/mq/MQException.class") != null) {
            Product.IBM_CLIENT.check(SeenFrom.ADAPTER, beside);
            IbmClientLog.check(beside);
        }
    }

    /**
     * The server's EJB container and transaction manager can be seen only once it activates a bean.
     *
     * @param registry the server's TransactionSynchronizationRegistry; null if it offers none
     */
    public void beanActivates(BeanName bean, Object registry) {
        server.filter(product -> !beanSeen.getAndSet(true)).ifPresent(product -> {
            Optional<String> unknown = bean.unknownForm(product, system);
            unknown.ifPresent(product::warnOfBeanName);
            boolean container = product.check(SeenFrom.ENDPOINT_FACTORY, bean.factory().getClass());
            boolean transactions = ServerTransactions.libertyManager(Object.class)
                    .or(() -> Optional.ofNullable(registry))
                    .map(manager -> product.check(SeenFrom.TRANSACTIONS, manager.getClass())).orElse(true);
            if (container && transactions && unknown.isEmpty() && !namesMissing) {
                product.logComplete();
            }
        });
    }

    /** Takes the class of ActiveMQ Classic's adapter. */
    public static void providerStarts(Class<?> adapter) {
        boolean moves = Product.ACTIVEMQ.check(SeenFrom.MOVER, adapter);
        if (Product.ACTIVEMQ.check(SeenFrom.PROVIDER, adapter) && moves) {
            Product.ACTIVEMQ.logComplete();
        }
    }
}
