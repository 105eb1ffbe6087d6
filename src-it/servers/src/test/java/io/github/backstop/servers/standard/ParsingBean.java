// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.standard;

import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.json.Json;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.xml.bind.JAXB;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamReader;

/** Reads orders with the server's parser that its queue is named after. */
public class ParsingBean implements MessageListener {

    /** What JAXB and JSON-B read. */
    public static class Order {
        public String customer;
    }

    @Override
    public void onMessage(Message message) {
        try {
            byte[] body = message.getBody(String.class).getBytes(StandardCharsets.UTF_8);
            String queue = ((Queue) message.getJMSDestination()).getQueueName();
            parse(queue.substring(queue.lastIndexOf('/') + 1), new ByteArrayInputStream(body));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @SuppressWarnings("try") // Jsonb.close throws Exception
    private static void parse(String parser, InputStream body) throws Exception {
        switch (parser) {
            case "DOM" -> DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(body);
            case "JAXB" -> JAXB.unmarshal(body, Order.class);
            case "STAX" -> {
                XMLStreamReader reader = XMLInputFactory.newInstance().createXMLStreamReader(body);
                while (reader.hasNext()) {
                    reader.next();
                }
            }
            case "JSONP" -> Json.createReader(body).readObject();
            default -> {
                try (Jsonb jsonb = JsonbBuilder.create()) {
                    jsonb.fromJson(body, Order.class);
                }
            }
        }
    }
}
