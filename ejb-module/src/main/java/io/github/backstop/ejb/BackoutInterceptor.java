// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ejb;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.platform.ActiveMqSession;
import io.github.backstop.platform.BeanName;
import io.github.backstop.platform.CheckedExceptions;
import jakarta.annotation.Priority;
import jakarta.ejb.EJBException;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.Serializable;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Moves a message that has failed as often as {@link BackoutPolicy} says, in place of the bean, when it would be
 * delivered once more: to the backout queue, else to the dead-letter queue. For beans whose adapter has no listener port
 * of Backstop in front of it; nothing stops the delivery, so a persistent message that no queue takes comes again and
 * again, with BSTP0206E each time.
 *
 * <p>The send is part of the bean's transaction, if that is container-managed and the connection factory supports XA.
 * For other beans the message is sent first and acknowledged then. If it comes again after a crash between both, the
 * interceptor looks for its copy and sends no second one.
 *
 * <p>ActiveMQ Classic's adapter does not redeliver to a bean without a transaction. There the interceptor calls the
 * bean again itself, and does not return until the bean succeeds, the message is moved, or the connection ends.
 *
 * <p>Failures are counted by the provider (JMSXDeliveryCount), or here where that says more: in memory, as long as the
 * application is deployed, for the 10,000 messages that failed last. OpenMQ and ActiveMQ Classic count deliveries that
 * no bean saw, so their counts are ignored.
 */
@BackoutPolicy(backoutThreshold = 1)
@Interceptor
@Priority(Interceptor.Priority.LIBRARY_BEFORE)
public class BackoutInterceptor implements Serializable {

    private static final long serialVersionUID = 1L;
    /** All instances of a bean count together. */
    private static final Map<Bean, BackoutGuard> GUARDS = new ConcurrentHashMap<>();
    private static final Set<Class<?>> WARNED = ConcurrentHashMap.newKeySet();
    /**
     * Set by the outermost interceptor of a delivery. Each binding adds one to the chain, and a default interceptor
     * also wraps the beans that the message is passed to, whose calls have context data of their own.
     */
    private static final ThreadLocal<Boolean> GUARDING = new ThreadLocal<>();

    private final transient BeanContext context;
    private transient BackoutGuard guard;
    private transient Boolean hasPolicy; // null until the first message

    private record Bean(Class<?> type, BackoutSettings settings) { }

    /** Finds the bean's env-entries and resources by JNDI. */
    public BackoutInterceptor() {
        this(new BeanContext.OfComponent());
    }

    BackoutInterceptor(BeanContext context) {
        this.context = context;
    }

    /**
     * Lets the bean work, or moves the message.
     *
     * @param call of a bean's method; calls without a message are let through
     * @return what the bean returned; null if it was not called
     * @throws MessageNotMovedException if nothing takes the message
     * @throws InvalidPropertyException if the settings are wrong; BSTP0207E tells
     * @throws EJBException             on Payara, around a checked exception after which the server would wrongly commit
     * @throws Exception                anything else that the bean threw, the very same object
     */
    @AroundInvoke
    public Object guard(InvocationContext call) throws Exception {
        Object[] parameters = call.getParameters();
        if (parameters == null || parameters.length != 1 || !(parameters[0] instanceof Message message)
                || GUARDING.get() != null || !applies(call.getTarget(), message)) {
            return call.proceed();
        }
        GUARDING.set(true);
        try {
            return deliver(call, message);
        } catch (Exception failure) {
            if (wouldWronglyCommit(call, failure)) {
                throw new EJBException(failure); // unlike a mark for rollback, an outer interceptor can still handle it
            }
            throw failure;
        } finally {
            GUARDING.remove();
        }
    }

    private static boolean wouldWronglyCommit(InvocationContext call, Exception failure) {
        if (!BeanName.isOnPayara() || !CheckedExceptions.mustRollBack(failure)) {
            return false;
        }
        // the caller of another kind of bean may expect a declared exception
        return call.getTarget() instanceof MessageListener || call.getMethod().getExceptionTypes().length == 0;
    }

    /** A default interceptor is also bound to beans that want no policy. Their good messages must not fail. */
    private boolean applies(Object bean, Message message) {
        if (hasPolicy == null) {
            // the context is null after the container has passivated a stateful bean
            hasPolicy = context != null && BackoutSettings.areGiven(bean.getClass(), context);
        }
        if (hasPolicy || !(bean instanceof MessageListener)) {
            return hasPolicy;
        }
        if (losingSession(message, new DeliveryTransaction(context.transactions())).isPresent()) {
            return true; // the missing policy is refused, because a failure would lose the message
        }
        if (WARNED.add(bean.getClass())) {
            EjbMessage.NO_POLICY.log(bean.getClass().getName());
        }
        return false;
    }

    private static Optional<ActiveMqSession> losingSession(Message message, DeliveryTransaction transaction) {
        return !ActiveMqSession.isActiveMq(message) || transaction.isActive() ? Optional.empty()
                : ActiveMqSession.current().filter(ActiveMqSession::acknowledgesFailures);
    }

    private Object deliver(InvocationContext call, Message message) throws Exception {
        TransactionSynchronizationRegistry registry = context.transactions();
        DeliveryTransaction transaction = new DeliveryTransaction(registry);
        if (ActiveMqSession.isActiveMq(message)) {
            ActiveMqSession.checkNamesOnce();
            Optional<ActiveMqSession> losing = losingSession(message, transaction);
            if (losing.isPresent()) {
                try (InPlaceRedelivery redelivery = new InPlaceRedelivery(losing.get(), context)) {
                    return redeliverInPlace(redelivery, call, message);
                }
            } else if (transaction.isActive()) {
                transaction.whenEnded(BackoutInterceptor::followWithLocalTransaction);
            }
        }
        BackoutGuard counting = guardOf(call.getTarget().getClass());
        BackoutGuard.Delivery delivery = counting.begin(message);
        if (counting.isPoison(delivery)) {
            new BackoutMove(counting, context).attempt(message, delivery, transaction);
            return null;
        }
        OwnTransaction own = new OwnTransaction(context, registry);
        // a stateful session bean may keep its transaction from one call to the next
        boolean mustEndOwn = call.getTarget() instanceof MessageListener && !own.isOpen();
        return new GuardedDelivery(counting, delivery, transaction)
                .proceed(() -> mustEndOwn ? own.endedBy(call) : call.proceed());
    }

    private Object redeliverInPlace(InPlaceRedelivery redelivery, InvocationContext call, Message message)
            throws Exception {
        BackoutGuard counting;
        try {
            counting = guardOf(call.getTarget().getClass());
        } catch (InvalidPropertyException refused) {
            redelivery.holdUntilDisconnected();
            throw refused;
        }
        return redelivery.deliver(counting, call, message);
    }

    private static void followWithLocalTransaction(boolean committed) {
        if (!committed) {
            ActiveMqSession.current().ifPresent(ActiveMqSession::rollBackLocalTransaction);
        }
    }

    private BackoutGuard guardOf(Class<?> type) {
        if (guard == null) {
            try {
                BackoutSettings settings = BackoutSettings.of(type.getAnnotation(BackoutPolicy.class), context);
                guard = GUARDS.computeIfAbsent(new Bean(type, settings),
                        bean -> new BackoutGuard(type.getName(), settings));
            } catch (InvalidPropertyException refused) {
                EjbMessage.POLICY_REFUSED.log(type.getName(), refused.getMessage());
                throw refused;
            }
        }
        return guard;
    }
}
