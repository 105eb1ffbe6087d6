// SPDX-License-Identifier: Apache-2.0
import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;

/** Sends each argument as an order. Run it in the directory that holds the keys. */
public class SendOrders {

    public static void main(String[] orders) throws JMSException {
        System.setProperty("javax.net.ssl.keyStore", "orders.p12");
        System.setProperty("javax.net.ssl.keyStorePassword", "store-secret");
        System.setProperty("javax.net.ssl.trustStore", "trust.p12");
        System.setProperty("javax.net.ssl.trustStorePassword", "store-secret");
        MQConnectionFactory factory = new MQConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setConnectionNameList("localhost(1414)");
        factory.setChannel("ORDERS.SVRCONN");
        factory.setSSLCipherSuite("TLS_AES_128_GCM_SHA256");
        factory.setSSLPeerName("CN=QM1");
        try (JMSContext context = factory.createContext("orders", "mq-secret")) {
            for (String order : orders) {
                context.createProducer().send(context.createQueue("ORDERS.IN"), order);
            }
        }
    }
}
