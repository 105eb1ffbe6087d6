// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.concurrent.atomic.AtomicInteger;
import javax.naming.NamingException;

/** Takes the steps that its message lists. */
public class SequenceBean implements MessageListener {

    private static final AtomicInteger INSTANCES = new AtomicInteger();

    @Resource
    private MessageDrivenContext context;
    @EJB
    private NestedEjb ejb;
    @EJB
    private OwnTransactionEjb ownTransaction;
    @EJB
    private StatefulEjb.Home home;
    @EJB
    private SingletonEjb singleton;
    @Inject
    private ScopedSender scoped;
    @Inject
    private NestedService service;
    @Inject
    @JMSConnectionFactory("jms/backstop")
    private JMSContext injected;
    private Attempt.Fields fields;
    private Attempt attempt;

    /** Instances differ in what they keep, and in whether they open it here or at its first use. */
    @PostConstruct
    void open() {
        int instance = INSTANCES.incrementAndGet();
        Senders senders = new Senders(instance % 2 == 0 ? Sender::ofSession : Sender::ofContext);
        try {
            fields = new Attempt.Fields(pool().lookUp().createConnection(), senders, injected, home, scoped, singleton);
            if (opensEarly(instance)) {
                senders.of(pool()).open();
            }
        } catch (JMSException | NamingException e) {
            throw new EJBException(e);
        }
    }

    protected boolean opensEarly(int instance) {
        return instance % 3 != 0;
    }

    protected Pool pool() {
        return Pool.XA;
    }

    @PreDestroy
    void close() {
        fields.senders().close();
    }

    @AroundInvoke
    Object intercept(InvocationContext call) throws Exception {
        Message message = (Message) call.getParameters()[0];
        try (Attempt present = new Attempt(Sequence.parse(message.getBody(String.class)), pool(), fields)) {
            attempt = present;
            attempt.open();
            call.proceed();
            for (Step step : attempt.steps()) {
                if (step.scope() == Scope.INTERCEPTOR) {
                    attempt.take(step);
                }
            }
            return null;
        } catch (Exception e) {
            attempt.reportUnlessPlanned(e);
            if (e instanceof IllegalArgumentException) {
                fields.senders().abandon();
            }
            throw e;
        }
    }

    @Override
    public void onMessage(Message message) {
        for (Step step : attempt.steps()) {
            try {
                take(step);
            } catch (Exception e) {
                if (!step.caught()) {
                    SequenceBean.<RuntimeException>throwUndeclared(e);
                }
                attempt.reportUnlessPlanned(e);
            }
        }
    }

    private void take(Step step) throws Exception {
        switch (step.scope()) {
            case BEAN -> attempt.take(step);
            case INTERCEPTOR -> { }
            case OWN -> attempt.takeIn(context.getUserTransaction(), step);
            case EJB_REQUIRED -> ejb.required(attempt, step);
            case EJB_NEW -> ejb.requiresNew(attempt, step);
            case EJB_NONE -> ejb.notSupported(attempt, step);
            case EJB_OWN -> ownTransaction.take(attempt, step);
            case CDI_NEW -> service.requiresNew(attempt, step);
        }
    }

    /** As Kotlin, Groovy and Lombok do. */
    @SuppressWarnings("unchecked")
    private static <E extends Exception> void throwUndeclared(Exception thrown) throws E {
        throw (E) thrown;
    }
}
