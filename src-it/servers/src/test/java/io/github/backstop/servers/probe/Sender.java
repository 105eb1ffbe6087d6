// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.probe;

import jakarta.annotation.Resource;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Sends to PROBE.OUT in container-managed transactions. */
@Stateless
public class Sender {

    @Resource
    private SessionContext transaction;
    @Inject
    @JMSConnectionFactory("jms/probe")
    private JMSContext injected;
    private final Map<String, Connection> kept = new LinkedHashMap<>();
    private final Map<String, KeptProducer> producers = new LinkedHashMap<>();

    private record KeptProducer(Session session, MessageProducer producer) {
    }

    public void byInjectedContext(String text, boolean rollBack) {
        injected.createProducer().send(injected.createQueue("PROBE.OUT"), text);
        if (rollBack) {
            transaction.setRollbackOnly();
        }
    }

    public void byKeptProducer(String factory, String text, boolean rollBack) throws JMSException, NamingException {
        if (!producers.containsKey(factory)) {
            Session session = InitialContext.<ConnectionFactory>doLookup(factory).createConnection().createSession();
            producers.put(factory, new KeptProducer(session, session.createProducer(session.createQueue("PROBE.OUT"))));
        }
        KeptProducer open = producers.get(factory);
        open.producer().send(open.session().createTextMessage(text));
        if (rollBack) {
            transaction.setRollbackOnly();
        }
    }

    public void byKeptConnection(String factory, String text, boolean rollBack) throws JMSException, NamingException {
        if (!kept.containsKey(factory)) {
            kept.put(factory, InitialContext.<ConnectionFactory>doLookup(factory).createConnection());
        }
        try (Session session = kept.get(factory).createSession()) {
            session.createProducer(session.createQueue("PROBE.OUT")).send(session.createTextMessage(text));
        }
        if (rollBack) {
            transaction.setRollbackOnly();
        }
    }
}
