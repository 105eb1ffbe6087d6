// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Payara's pools enlist and delist in the transaction that is noted in the component's call, which need not be the
 * thread's or the connection's. If a member is missing, these methods change nothing.
 */
public final class PayaraCalls {
    static final String CALL = "org.glassfish.api.invocation.ComponentInvocation";
    static final String EJB_CALL = "com.sun.ejb.EjbInvocation";
    static final Members<PayaraCalls> MEMBERS = Members.resolve(PayaraCalls::new);
    private static final PayaraCalls FOUND = MEMBERS.found().orElse(null);

    private final Object manager;
    private final Method currentCall;
    private final Method allCalls;
    private final Method getTransaction;
    private final Method setTransaction;
    private final Field componentId;
    private final Field ejbMethod;

    private PayaraCalls() throws ReflectiveOperationException {
        Class<?> call = PayaraModules.type(CALL);
        Class<?> calls = PrivateName.PAYARA_INVOCATIONS.type();
        currentCall = Members.method(calls, call, PrivateName.PAYARA_INVOCATIONS.member());
        allCalls = Members.method(calls, List.class, "getAllInvocations");
        getTransaction = Members.method(call, Object.class, "getTransaction");
        setTransaction = Members.method(call, void.class, "setTransaction", Object.class);
        componentId = Members.field(call, String.class, "componentId");
        ejbMethod = Members.field(PayaraModules.type(EJB_CALL), Method.class, "method");
        manager = Objects.requireNonNull(PayaraInvocation.service(calls), calls.getName());
    }

    /**
     * Notes the thread's transaction in the running call, or a connection would work outside it. Payara's interceptors
     * for {@code @Transactional} do that only in a servlet, and an EJB's transaction commits in its caller's call.
     *
     * @param transaction may be null
     * @return what restores the call
     */
    public static Runnable showTransaction(Object transaction) {
        Object call = current();
        if (call == null || transaction == null || isLifeCycleCallback(call)) {
            return PayaraCalls::restoreNothing;
        }
        return replace(call, transaction);
    }

    /**
     * Keeps the pool from enlisting a connection, or from delisting one whose handle closes. The connection's own
     * transaction then ends it.
     *
     * @return what restores the call
     */
    public static Runnable hideTransaction() {
        Object call = current();
        return call == null ? PayaraCalls::restoreNothing : replace(call, null);
    }

    /**
     * Keeps the pool from finding the resource references of the running call's component.
     *
     * @return what restores the call
     */
    public static Runnable hideComponent() {
        Object call = current();
        if (call == null) {
            return PayaraCalls::restoreNothing;
        }
        Object before = Members.read(FOUND.componentId, call);
        Members.write(FOUND.componentId, call, null);
        return () -> Members.write(FOUND.componentId, call, before);
    }

    /** Whether a pool would enlist a new connection in the thread's transaction, after {@link #showTransaction}. */
    public static boolean enlistsIn(Object transaction) {
        Object call = current();
        return call == null || !isLifeCycleCallback(call) || showsToPools(transaction);
    }

    /** Whether a pool would look in the thread's transaction now. Outside a component, it always does. */
    public static boolean showsToPools(Object transaction) {
        Object call = current();
        return call == null || transaction.equals(Members.call(FOUND.getTransaction, call));
    }

    /** The transaction that is noted in the running call. */
    public static Optional<Object> transactionOfCall() {
        return Optional.ofNullable(current()).map(call -> Members.call(FOUND.getTransaction, call));
    }

    /** The bean's call has ended when a delivery's transaction completes, but the thread may have inherited one. */
    public static boolean isInComponent() {
        return current() != null;
    }

    /** Null outside a component. */
    static Object current() {
        return FOUND == null ? null : Members.call(FOUND.currentCall, FOUND.manager);
    }

    /** The running call, and those of its callers that have this transaction. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    static Stream<?> sharing(Object transaction) {
        Object running = current();
        return all().filter(call -> call == running || Members.call(FOUND.getTransaction, call) == transaction);
    }

    /** The running call and its callers. */
    static Stream<?> all() {
        return current() == null ? Stream.empty() : ((List<?>) Members.call(FOUND.allCalls, FOUND.manager)).stream();
    }

    /** Such a call has no method, and is meant to stay out of its caller's transaction. */
    private static boolean isLifeCycleCallback(Object call) {
        return FOUND.ejbMethod.getDeclaringClass().isInstance(call) && Members.read(FOUND.ejbMethod, call) == null;
    }

    private static Runnable replace(Object call, Object transaction) {
        Object before = Members.call(FOUND.getTransaction, call);
        Members.call(FOUND.setTransaction, call, transaction);
        return () -> Members.call(FOUND.setTransaction, call, before);
    }

    private static void restoreNothing() { }
}
