// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.platform;

import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;

/**
 * Payara's pools enlist and delist in the transaction that is noted in the bean's call, which need not be the thread's
 * or the connection's. On other servers these methods do nothing.
 */
public final class PayaraPool {
    private static final int NEAREST_FRAMES = 9;
    private static final int ENLISTING_FRAMES = 40;

    private PayaraPool() { }

    /**
     * Notes the thread's transaction if an EJB's method has none. Payara's interceptors for {@code @Transactional} do
     * that only in a servlet, so a connection would work outside their transaction.
     *
     * @param key the registry's key of the transaction; may be null
     * @return what restores the call
     */
    public static Runnable showTransaction(Object key) {
        Object call = currentCall();
        if (call == null || key == null) {
            return PayaraPool::restoreNothing;
        }
        try {
            // A life-cycle callback has no method, and is meant to stay out of its caller's transaction.
            boolean missing = PrivateName.PAYARA_CALL_TRANSACTION.call(call) == null
                    && call.getClass().getField("method").get(call) != null;
            return missing ? replace(call, key) : PayaraPool::restoreNothing;
        } catch (ReflectiveOperationException noEjb) {
            return PayaraPool::restoreNothing;
        }
    }

    /**
     * Keeps the pool from delisting a connection whose handle closes. The connection's own transaction then ends it.
     *
     * @return what restores the call
     */
    public static Runnable hideTransaction() {
        Object call = currentCall();
        try {
            return call == null ? PayaraPool::restoreNothing : replace(call, null);
        } catch (ReflectiveOperationException reportedAtStart) {
            return PayaraPool::restoreNothing;
        }
    }

    /**
     * Takes a managed connection off the running bean's list. Payara omits that if an injected JMSContext was the last
     * to share the connection, and would go on enlisting it for this bean.
     */
    public static void unlist(Object connection) {
        try {
            List<?> handles = listedHandles();
            for (Object handle : handlesOf(connection, handles)) {
                handles.remove(handle);
            }
        } catch (ReflectiveOperationException ignored) {
            // a changed name is reported at the start
        }
    }

    /** Keeps a close from changing the running bean's list, through which Payara goes as it removes a stateful bean. */
    public static void leaveListed(Object connection) {
        try {
            for (Object handle : handlesOf(connection, listedHandles())) {
                PrivateName.PAYARA_HANDLE_BEAN.call(handle, Object.class, null);
            }
        } catch (ReflectiveOperationException ignored) {
            // a changed name is reported at the start
        }
    }

    /** Another thread may be changing the list. */
    static List<Object> handlesOf(Object connection, List<?> handles) throws ReflectiveOperationException {
        List<Object> found = new ArrayList<>();
        for (Object handle : handles.toArray()) {
            if (handle != null && connection.equals(PrivateName.PAYARA_HANDLE_CONNECTION.call(handle))) {
                found.add(handle);
            }
        }
        return found;
    }

    private static List<?> listedHandles() throws ReflectiveOperationException {
        Object call = currentCall();
        if (call == null) {
            return List.of();
        }
        Object services = PrivateName.PAYARA_SERVICES.method().invoke(null);
        Object manager = PrivateName.PAYARA_LOCATOR.method(Class.class, Annotation[].class)
                .invoke(services, PrivateName.PAYARA_BEAN_HANDLES.type(), new Annotation[0]);
        Object handles = PrivateName.PAYARA_BEAN_HANDLES.method(Object.class, PrivateName.PAYARA_CALL_INSTANCE.type())
                .invoke(manager, PrivateName.PAYARA_CALL_INSTANCE.call(call), call);
        return handles instanceof List<?> list ? list : List.of();
    }

    /** Whether the caller is cleaning up after a bean or a request. The pool's own clean-ups take another way. */
    public static boolean isAbandoningHandles() {
        return isCalledBy(PrivateName.PAYARA_ABANDONED_HANDLE, NEAREST_FRAMES);
    }

    /**
     * When a nested bean returns, Payara enlists the outer bean's connections before it resumes their transaction.
     *
     * @param key the registry's key of the thread's transaction; may be null
     * @return the key of the outer transaction at such a moment; otherwise null
     */
    public static Object returningTo(Object key) {
        PayaraInvocation outer = PayaraInvocation.previous().orElse(null);
        if (outer == null) {
            return null;
        }
        try {
            Object transaction = PrivateName.PAYARA_CALL_TRANSACTION.call(outer.invocation());
            if (transaction == null || transaction.equals(key)) {
                return null;
            }
            return isCalledBy(PrivateName.PAYARA_RETURN, ENLISTING_FRAMES) ? transaction : null;
        } catch (ReflectiveOperationException reportedAtStart) {
            return null;
        }
    }

    private static boolean isCalledBy(PrivateName name, int depth) {
        return StackWalker.getInstance().walk(frames -> frames.limit(depth).anyMatch(frame ->
                frame.getClassName().equals(name.className()) && frame.getMethodName().equals(name.member())));
    }

    private static void restoreNothing() { }

    private static Object currentCall() {
        return PayaraInvocation.current().map(PayaraInvocation::invocation).orElse(null);
    }

    private static Runnable replace(Object call, Object transaction) throws ReflectiveOperationException {
        Object before = PrivateName.PAYARA_CALL_TRANSACTION.call(call);
        PrivateName.PAYARA_SET_TRANSACTION.call(call, Object.class, transaction);
        return () -> {
            try {
                PrivateName.PAYARA_SET_TRANSACTION.call(call, Object.class, before);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Payara's call has not taken its transaction back", e);
            }
        };
    }
}
