// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.migrated;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Replies through the server's default factory in each way, to queues that its application defines. */
@JMSDestinationDefinition(name = "java:app/jms/requests", interfaceName = "jakarta.jms.Queue",
        destinationName = "REQUESTS")
@JMSDestinationDefinition(name = "java:global/jms/replies", interfaceName = "jakarta.jms.Queue",
        destinationName = "REPLIES", resourceAdapter = "wmq.jmsra")
@JMSDestinationDefinition(name = "java:/queue/replies", interfaceName = "jakarta.jms.Queue",
        destinationName = "REPLIES")
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destinationLookup",
        propertyValue = "java:app/jms/requests"))
public class DefaultFactoryBean implements MessageListener {
    private static final String DEFAULT = "java:comp/DefaultJMSConnectionFactory";

    @Resource(lookup = DEFAULT)
    private ConnectionFactory factory;
    @Resource(mappedName = DEFAULT)
    private ConnectionFactory mappedFactory;
    @Inject
    private JMSContext bare;
    @Inject
    @JMSConnectionFactory(DEFAULT)
    private JMSContext named;
    @Resource(lookup = "java:global/jms/replies")
    private Queue ofAnnotation;
    @Resource(mappedName = "java:app/jms/replies")
    private Queue ofDescriptor;
    @Resource(lookup = "java:/queue/replies")
    private Queue ofServer;

    @Override
    public void onMessage(Message message) {
        bare.createProducer().send(ofAnnotation, "bare");
        named.createProducer().send(ofDescriptor, "named");
        send(factory, "resource");
        send(mappedFactory, "mapped");
        try {
            send(InitialContext.doLookup(DEFAULT), "code");
        } catch (NamingException e) {
            throw new EJBException(e);
        }
    }

    private void send(ConnectionFactory through, String text) {
        try (JMSContext context = through.createContext()) {
            context.createProducer().send(ofServer, text);
        }
    }
}
