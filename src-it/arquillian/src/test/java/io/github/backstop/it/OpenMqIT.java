// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.demo.ports.PortByJmx;
import io.github.backstop.testing.corpus.Corpus;
import io.github.backstop.testing.corpus.Order;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** OpenMQ by Payara's own adapter, of which Backstop makes one more and wraps it. */
@Tag("providers")
class OpenMqIT extends WrappedContract {

    @Override
    Provider provider() {
        return Providers.openMq();
    }

    @Override
    String providersLimit() {
        return "sendUndeliverableMsgsToDMQ=true;endpointExceptionRedeliveryAttempts=2";
    }

    @Override
    String providersDeadLetters() {
        return "mq.sys.dmq";
    }

    @Override
    boolean showsEnlistment() {
        return false;
    }

    @Override
    Site install(List<PortSpec> ports) {
        return super.install(Stream.concat(ports.stream(),
                Stream.of(moving("CORPUS", 1).with("initialState", "STOPPED"))).toList());
    }

    @Test
    void whatSendersProduceIsMovedAndResentAsItWas() throws JMSException {
        jms.queues().sendAllKinds("CORPUS");
        int count = jms.queues().describe("CORPUS").size() + sendCorpus();
        List<String> before = await().until(() -> jms.queues().describe("CORPUS"), found -> found.size() == count);
        PortByJmx port = new PortByJmx("CORPUS");
        PortMessages messages = new PortMessages("CORPUS");
        await().until(port::stoppedBy, "INITIAL_STATE"::equals);

        port.start();
        await().until(() -> port.number("Moved") == count);
        port.stop();
        await().until(port::state, "STOPPED"::equals);
        List<String> moved = messages.on("BACKOUT");
        moved.forEach(id -> assertThat(messages.body("BACKOUT", id)).isNotNull());
        moved.forEach(id -> messages.handle("resend", "BACKOUT", id));

        assertThat(jms.queues().describe("CORPUS")).containsExactlyInAnyOrderElementsOf(before);
        assertThat(messages.on("BACKOUT")).isEmpty();
    }

    /** Returns how many it has sent. The bean fails with all of them. */
    private int sendCorpus() throws JMSException {
        try (Connection connection = ((OpenMqBroker) jms).factory().createConnection()) {
            Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
            List<Message> all = new ArrayList<>(List.of(session.createBytesMessage(), session.createTextMessage(),
                    session.createObjectMessage(), session.createTextMessage("throw " + "x".repeat(1_000_000))));
            for (Order order : Corpus.of(7, 12, "CORPUS").orders()) {
                Message message = session.createTextMessage("throw " + order.document());
                message.setStringProperty("customer", order.customer());
                message.setBooleanProperty("JMS_SUN_COMPRESS", order.urgent());
                message.setJMSCorrelationIDAsBytes(new byte[] {1, (byte) order.number()});
                all.add(message);
            }
            MessageProducer producer = session.createProducer(session.createQueue("CORPUS"));
            producer.setDisableMessageID(true);
            producer.setDeliveryDelay(1);
            for (Message message : all) {
                producer.send(message);
            }
            return all.size();
        }
    }
}
