// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.relay;

import jakarta.ejb.EJBException;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueBrowser;
import java.util.EnumMap;
import java.util.Enumeration;
import java.util.Map;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** The sessions that one bean instance keeps between its calls. */
public final class KeptSessions {
    private final Map<Relay, JMSContext> contexts = new EnumMap<>(Relay.class);

    void reply(Relay relay, String text) {
        if (relay.keeper != Relay.Keeper.NOBODY) {
            reply(contexts.computeIfAbsent(relay, KeptSessions::open), relay, text);
            return;
        }
        try (JMSContext context = open(relay)) {
            reply(context, relay, text);
        }
    }

    private static void reply(JMSContext context, Relay relay, String text) {
        context.createProducer().send(context.createQueue(relay.replies()), text);
        if (relay.use == Relay.Use.BROWSE) {
            browse(context);
        } else if (relay.use == Relay.Use.COMMIT) {
            context.commit();
        }
    }

    private static void browse(JMSContext context) {
        try (QueueBrowser browser = context.createBrowser(context.createQueue(Relay.CATALOGUE))) {
            for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements();) {
                messages.nextElement();
            }
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }

    @SuppressWarnings("BanJNDI") // the names are constants of the test
    private static JMSContext open(Relay relay) {
        try {
            return InitialContext.<ConnectionFactory>doLookup(relay.factory).createContext(
                    relay.use == Relay.Use.COMMIT ? JMSContext.SESSION_TRANSACTED : JMSContext.AUTO_ACKNOWLEDGE);
        } catch (NamingException e) {
            throw new EJBException(e);
        }
    }
}
