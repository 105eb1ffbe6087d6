// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Payara's lists of the pooled connections that each bean or request has taken. It enlists whatever is on such a list
 * in each of that component's transactions, even after the connection was closed elsewhere or has died.
 */
public final class PayaraLists {
    private static final String RESOURCES = "com.sun.enterprise.resource.";
    private static final String TRANSACTIONS = "com.sun.enterprise.transaction.";
    static final Members<PayaraLists> MEMBERS = Members.resolve(PayaraLists::new);

    private final Object manager;
    private final Class<?> allocator = PayaraModules.type(RESOURCES + "allocator.ResourceAllocator");
    private final Constructor<?> newEntry;
    private final Method connectionOfEntry;
    private final Method allocatorOfEntry;
    private final Method poolOfEntry;
    private final Method componentEnds;
    private final Method listOfCall;
    private final Method instanceOfCall;
    private final Method keeperOfList;
    private final Field contextOfCall;
    private final Method beanOfContext;
    private final Method enlist;
    private final Method localResource;

    /**
     * A connection that was taken off its list.
     *
     * @param entry         Payara's record of it
     * @param atOwnersEnd   what runs when Payara destroys that list's bean, or ends its request
     * @param atCallersEnds the same for each bean that was calling that one
     */
    public record Unlisted(Object entry, Set<Runnable> atOwnersEnd, List<Set<Runnable>> atCallersEnds) { }

    /**
     * The owner of a list: an EJB instance, or one call of a singleton, a task or a servlet.
     *
     * @param ejbContext of the instance or the singleton; null outside an EJB
     */
    public record Component(Object identity, Object ejbContext) {
        public boolean isInEjb() {
            return ejbContext != null;
        }

        /** Unlike {@link #equals}, this also holds for two calls of one singleton. */
        @SuppressWarnings("ReferenceEquality") // the same object is meant
        public boolean isOfSameBean(Component other) {
            return equals(other) || (isInEjb() && ejbContext == other.ejbContext);
        }

        @SuppressWarnings("ReferenceEquality") // the same object is meant
        private boolean isEjbInstance() {
            return isInEjb() && identity == ejbContext;
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // the same object is meant
        public boolean equals(Object other) {
            return other instanceof Component component && component.identity == identity;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(identity);
        }
    }

    private PayaraLists() throws ReflectiveOperationException {
        if (PayaraCalls.MEMBERS.found().isEmpty()) {
            throw new NoSuchMethodException(PayaraCalls.MEMBERS.missing());
        }
        Class<?> entry = PayaraModules.type(RESOURCES + "ResourceHandle");
        Class<?> pool = PayaraModules.type(RESOURCES + "ResourceSpec");
        newEntry = constructor(entry, pool);
        connectionOfEntry = Members.method(entry, Object.class, "getResource");
        allocatorOfEntry = Members.method(entry, allocator, "getResourceAllocator");
        poolOfEntry = Members.method(entry, pool, "getResourceSpec");
        componentEnds = Members.method(allocator, void.class, "closeUserConnection", entry);
        Members.method(allocator, boolean.class, "isTransactional"); // by which a marker stays out of transactions

        Class<?> call = PayaraModules.type(PayaraCalls.CALL);
        Class<?> context = PayaraModules.type("com.sun.ejb.ComponentContext");
        instanceOfCall = Members.method(call, Object.class, "getInstance");
        keeperOfList = Members.method(call, Object.class, "getResourceHandler");
        contextOfCall = Members.field(PayaraModules.type(PayaraCalls.EJB_CALL), context, "context");
        beanOfContext = Members.method(context, Object.class, "getEJB");

        Class<?> transactions = PayaraModules.type(TRANSACTIONS + "api.JavaEETransactionManager");
        Class<?> resource = PayaraModules.type(TRANSACTIONS + "spi.TransactionalResource");
        listOfCall = Members.method(transactions, List.class, "getExistingResourceList", Object.class, call);
        enlist = Members.method(transactions, boolean.class, "enlistResource",
                PayaraModules.type("jakarta.transaction.Transaction"), resource);
        localResource = Members.method(PayaraModules.type(TRANSACTIONS + "api.JavaEETransaction"), resource,
                "getNonXAResource");
        manager = Objects.requireNonNull(PayaraInvocation.service(transactions), transactions.getName());
    }

    private Constructor<?> constructor(Class<?> entry, Class<?> pool) throws ReflectiveOperationException {
        try {
            return entry.getConstructor(PayaraModules.type("jakarta.resource.spi.ManagedConnection"), pool, allocator);
        } catch (NoSuchMethodException notGlassFish) {
            return entry.getConstructor(Object.class, pool, allocator,
                    PayaraModules.type(RESOURCES + "ClientSecurityInfo"));
        }
    }

    /** Empty if the server lacks one of the members, which the adapter reports as it starts. */
    public static Optional<PayaraLists> ofServer() {
        return MEMBERS.found();
    }

    /**
     * Takes a managed connection off the running component's list, and leaves a marker there and with its callers.
     *
     * @return empty outside a component, for a pool without transactions, and if the transaction already had it
     */
    public Optional<Unlisted> unlist(Object connection) {
        Object call = PayaraCalls.current();
        if (call == null) {
            return Optional.empty();
        }
        List<Object> list = listOf(call);
        for (Object entry : entriesOf(list)) {
            if (connection.equals(Members.call(connectionOfEntry, entry))) {
                Marker marker = markerIn(list, entry); // first, so that a failure leaves the list as it was
                List<Set<Runnable>> ofCallers = markCallers(call, entry);
                list.remove(entry);
                return Optional.of(new Unlisted(entry, marker.tasks(), ofCallers));
            }
        }
        return Optional.empty();
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private List<Set<Runnable>> markCallers(Object running, Object entry) {
        return PayaraCalls.all().filter(call -> call != running && componentOf(call).isEjbInstance())
                .map(this::listOf).filter(Objects::nonNull).map(list -> markerIn(list, entry).tasks()).toList();
    }

    /** May be null. */
    @SuppressWarnings("unchecked") // Payara's list is raw
    private List<Object> listOf(Object call) {
        return (List<Object>) Members.call(listOfCall, manager, Members.call(instanceOfCall, call), call);
    }

    /** @param list may be null, and another thread may be changing it */
    private List<Object> entriesOf(List<Object> list) {
        List<Object> entries = list == null ? new ArrayList<>() : new ArrayList<>(list);
        entries.removeIf(entry -> !newEntry.getDeclaringClass().isInstance(entry));
        return entries;
    }

    private Marker markerIn(List<Object> list, Object model) {
        for (Object entry : entriesOf(list)) {
            if (Members.call(allocatorOfEntry, entry) instanceof Proxy proxy
                    && Proxy.getInvocationHandler(proxy) instanceof Marker marker) {
                return marker;
            }
        }
        Marker marker = new Marker(componentEnds, ConcurrentHashMap.newKeySet());
        Object[] arguments = new Object[newEntry.getParameterCount()];
        arguments[1] = Members.call(poolOfEntry, model);
        arguments[2] = Proxy.newProxyInstance(allocator.getClassLoader(), new Class<?>[] {allocator}, marker);
        try {
            list.add(newEntry.newInstance(arguments));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the server has refused an entry without a connection", e);
        }
        return marker;
    }

    /** Unlike the standard call, this tells the pool, which then shares the connection within the transaction. */
    public void enlist(Unlisted connection, Object transaction) throws ReflectiveOperationException {
        enlist.invoke(manager, transaction, connection.entry());
    }

    /** Whether the transaction can take a resource without XA. It has room for one. */
    public boolean takesLocalResource(Object transaction) {
        return localResource.getDeclaringClass().isInstance(transaction)
                && Members.call(localResource, transaction) == null;
    }

    /** Outside a component, the result equals none that has taken a connection. */
    public Component runningComponent() {
        return componentOf(PayaraCalls.current());
    }

    /** The running component, and its callers in the same transaction. */
    public List<Component> componentsIn(Object transaction) {
        return PayaraCalls.sharing(transaction).map(this::componentOf).toList();
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private Component componentOf(Object call) {
        Object context = Members.read(contextOfCall, call);
        boolean keepsList = context != null && Members.call(keeperOfList, call) == context;
        return new Component(keepsList ? context : call, context);
    }

    /** Only a session bean shows that, which may be a singleton. */
    public boolean isDestroyed(Component component) {
        return component.isInEjb() && Members.call(beanOfContext, component.ejbContext()) == null;
    }

    /** The allocator of an entry that has no connection, and says that it takes part in no transaction. */
    private record Marker(Method componentEnds, Set<Runnable> tasks) implements InvocationHandler {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws ReflectiveOperationException {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(this, arguments);
            }
            if (method.equals(componentEnds)) {
                tasks.forEach(Runnable::run);
            }
            return method.getReturnType() == boolean.class ? Boolean.FALSE : null;
        }
    }
}
