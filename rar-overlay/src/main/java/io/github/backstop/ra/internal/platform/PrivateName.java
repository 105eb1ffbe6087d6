// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.platform;

import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The classes and members of other products on which a feature depends, and whose change would otherwise be silent. */
enum PrivateName {
    PAYARA_RECOVERY(Product.PAYARA, SeenFrom.CONTEXT, Loss.RECOVERY_WAIT,
            "com.sun.enterprise.resource.recovery.ConnectorsRecoveryResourceHandler", ""),
    PAYARA_SERVICES(Product.PAYARA, SeenFrom.ADAPTER, Loss.PAYARA_SERVICES,
            "org.glassfish.internal.api.Globals", "getDefaultHabitat"),
    PAYARA_LOCATOR(Product.PAYARA, SeenFrom.ADAPTER, Loss.PAYARA_SERVICES,
            "org.glassfish.hk2.api.ServiceLocator", "getService"),
    PAYARA_CONFIG(Product.PAYARA, SeenFrom.ADAPTER, Loss.RECOVERY_WARNING,
            "com.sun.enterprise.config.serverbeans.Config", "getExtensionByType"),
    PAYARA_RECOVERY_SETTING(Product.PAYARA, SeenFrom.ADAPTER, Loss.RECOVERY_WARNING,
            "com.sun.enterprise.transaction.config.TransactionService", "getAutomaticRecovery"),
    PAYARA_ENDPOINT_FACTORY(Product.PAYARA, SeenFrom.ENDPOINT_FACTORY, Loss.BEAN_CHECK,
            "com.sun.enterprise.connectors.inbound.ConnectorMessageBeanClient", ""),
    PAYARA_ADAPTER_STOP(Product.PAYARA, SeenFrom.ENDPOINT_FACTORY, Loss.STOP_SCOPE,
            "com.sun.enterprise.connectors.inbound.ActiveInboundResourceAdapterImpl", "destroy"),
    WILDFLY_BEAN_UNAVAILABLE(Product.WILDFLY, SeenFrom.ENDPOINT_FACTORY, Loss.UNDEPLOYMENT,
            "org.jboss.as.ejb3.component.EJBComponentUnavailableException", ""),
    WILDFLY_BEAN_STOPPED(Product.WILDFLY, SeenFrom.ENDPOINT_FACTORY, Loss.UNDEPLOYMENT,
            "org.jboss.as.ee.component.ComponentIsStoppedException", ""),
    WILDFLY_SUSPEND(Product.WILDFLY, SeenFrom.ENDPOINT_FACTORY, Loss.STOP_SCOPE,
            "org.jboss.as.ejb3.component.messagedriven.MessageDrivenComponent", "preSuspend"),
    LIBERTY_TRANSACTIONS(Product.LIBERTY, SeenFrom.ADAPTER, Loss.LIBERTY_MOVES,
            "com.ibm.tx.jta.TransactionManagerFactory", "getTransactionManager"),
    LIBERTY_PAUSE(Product.LIBERTY, SeenFrom.ENDPOINT_FACTORY, Loss.STOP_SCOPE,
            "com.ibm.ws.ejbcontainer.mdb.internal.MessageEndpointFactoryImpl", "pause"),
    ACTIVEMQ_CONSUMERS(Product.ACTIVEMQ, SeenFrom.PROVIDER, Loss.LEFT_CONSUMER,
            "org.apache.activemq.ra.ActiveMQResourceAdapter", "endpointWorkers"),
    ACTIVEMQ_WORKER_RUNNING(Product.ACTIVEMQ, SeenFrom.PROVIDER, Loss.LEFT_CONSUMER,
            "org.apache.activemq.ra.ActiveMQEndpointWorker", "running"),
    ACTIVEMQ_WORKER_DISCONNECT(Product.ACTIVEMQ, SeenFrom.PROVIDER, Loss.LEFT_CONSUMER,
            "org.apache.activemq.ra.ActiveMQEndpointWorker", "disconnect"),
    ACTIVEMQ_DEAD_CONNECTION(Product.ACTIVEMQ, SeenFrom.PROVIDER, Loss.DEAD_CONNECTION,
            "org.apache.activemq.ConnectionFailedException", ""),
    ACTIVEMQ_POOLED_CONNECTION(Product.ACTIVEMQ, SeenFrom.PROVIDER, Loss.DEAD_CONNECTION,
            "org.apache.activemq.ra.ManagedConnectionProxy", "getManagedConnection");

    private static final int MOST_ANONYMOUS_CLASSES = 20;

    private final Product product;
    private final SeenFrom seenFrom;
    private final Loss loss;
    private final String className;
    private final String member;

    /** Servers hide their modules from an adapter, so a name is looked up beside an object that the product gave us. */
    enum SeenFrom { ADAPTER, CONTEXT, ENDPOINT_FACTORY, PROVIDER }

    /** @param member a field or method; empty if only the class matters */
    PrivateName(Product product, SeenFrom seenFrom, Loss loss, String className, String member) {
        this.product = product;
        this.seenFrom = seenFrom;
        this.loss = loss;
        this.className = className;
        this.member = member;
    }

    static List<PrivateName> of(Product product, SeenFrom seenFrom) {
        return Arrays.stream(values()).filter(name -> name.product == product && name.seenFrom == seenFrom).toList();
    }

    /** Loads the class without initialising it. */
    boolean resolves(ClassLoader loader) {
        try {
            Class<?> type = Class.forName(className, false, loader);
            return member.isEmpty() || hasMember(type) || anonymousClassHasMember(loader);
        } catch (ClassNotFoundException renamed) {
            return false;
        } catch (LinkageError unrelatedTypeMissing) {
            return true; // the class is there; listing its members needs every type that they mention
        }
    }

    private boolean hasMember(Class<?> type) {
        return Stream.<Member[]>of(type.getDeclaredFields(), type.getDeclaredMethods(), type.getMethods())
                .flatMap(Arrays::stream).anyMatch(found -> found.getName().equals(member));
    }

    /** A frame is matched by its top-level class. */
    private boolean anonymousClassHasMember(ClassLoader loader) throws ClassNotFoundException {
        for (int number = 1; number <= MOST_ANONYMOUS_CLASSES; number++) {
            if (hasMember(Class.forName(className + '$' + number, false, loader))) {
                return true;
            }
        }
        return false;
    }

    Class<?> type() throws ClassNotFoundException {
        return Class.forName(className);
    }

    Method method(Class<?>... parameters) throws ReflectiveOperationException {
        return type().getMethod(member, parameters);
    }

    String className() {
        return className;
    }

    String simpleName() {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    String member() {
        return member;
    }

    /** Returns the class without its package, and the member. */
    String frame() {
        return simpleName() + '.' + member;
    }

    String qualifiedName() {
        return member.isEmpty() ? className : className + '.' + member;
    }

    Loss loss() {
        return loss;
    }
}
