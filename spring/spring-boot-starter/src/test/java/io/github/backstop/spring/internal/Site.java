// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.awaitility.Awaitility.await;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.QueueView;
import io.github.backstop.ra.server.AdapterLog;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.QueueBrowser;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.MethodJmsListenerEndpoint;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.messaging.handler.annotation.support.DefaultMessageHandlerMethodFactory;

/** A queue manager, and one application at a time. The application has the starter and no other auto-configuration. */
final class Site implements AutoCloseable {
    /** Gives every listener a port that can have one, with outage detection. */
    static final Map<String, String> NOT_CONSERVATIVE = Map.of("backstop.conservative", "false");

    final AdapterLog log = new AdapterLog("io.github.backstop");
    final EmbeddedQueueManager queueManager;
    AnnotationConfigApplicationContext application;
    ClassLoader classLoader = Site.class.getClassLoader();

    @EnableJms
    static class Listening { }

    @Import({BackstopAutoConfiguration.class, OlderBootAutoConfiguration.class})
    static class AutoConfigurations { }

    Site(EmbeddedQueueManager.Builder builder) {
        queueManager = builder.start();
    }

    /** Each queue has BOTHRESH(3), a backout queue NAME.BOQ and a queue NAME.OUT. */
    static String queues(String... names) {
        return Stream.of(names).map("""
                DEFINE QLOCAL(%1$s) BOTHRESH(3) BOQNAME(%1$s.BOQ)
                DEFINE QLOCAL(%1$s.BOQ)
                DEFINE QLOCAL(%1$s.OUT)
                """::formatted).collect(Collectors.joining());
    }

    static Site with(String... queues) {
        return new Site(EmbeddedQueueManager.named("QM1").mqsc(queues(queues)));
    }

    static MQConnectionFactory factory(int port) {
        try {
            MQConnectionFactory factory = new MQConnectionFactory();
            factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
            factory.setConnectionNameList("127.0.0.1(" + port + ")");
            return factory;
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    static DefaultJmsListenerContainerFactory containers(ConnectionFactory connections,
            Consumer<DefaultJmsListenerContainerFactory> values) {
        DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
        factory.setConnectionFactory(connections);
        factory.setSessionTransacted(true);
        factory.setReceiveTimeout(200L); // Spring's container ends a stop only after it
        values.accept(factory);
        return factory;
    }

    static String stateDirectory() {
        return Path.of("target", "state", UUID.randomUUID().toString()).toAbsolutePath().toString();
    }

    void start(Map<String, String> properties, Class<?> beans) {
        start(factory(queueManager.port()), properties, beans);
    }

    void start(ConnectionFactory connections, Map<String, String> properties, Class<?> beans) {
        Map<String, Object> all = new HashMap<>(Map.of("backstop.state-directory", stateDirectory()));
        all.putAll(properties);
        application = new AnnotationConfigApplicationContext();
        application.setClassLoader(classLoader);
        application.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", all));
        application.registerBean("connections", ConnectionFactory.class, () -> connections);
        application.register(Listening.class, beans, AutoConfigurations.class);
        application.refresh();
    }

    /** Starts a listener that calls the bean's method {@code receive}, and has the queue's name as its id. */
    void listen(String queue, Object bean, DefaultJmsListenerContainerFactory containers) {
        DefaultMessageHandlerMethodFactory methods = new DefaultMessageHandlerMethodFactory();
        methods.afterPropertiesSet();
        MethodJmsListenerEndpoint endpoint = new MethodJmsListenerEndpoint();
        endpoint.setId(queue);
        endpoint.setDestination(queue);
        endpoint.setBean(bean);
        endpoint.setMethod(BeanUtils.resolveSignature("receive", bean.getClass()));
        endpoint.setMessageHandlerMethodFactory(methods);
        registry().registerListenerContainer(endpoint, containers, true);
    }

    JmsListenerEndpointRegistry registry() {
        return application.getBean(JmsListenerEndpointRegistry.class);
    }

    DefaultMessageListenerContainer container(String id) {
        return (DefaultMessageListenerContainer) registry().getListenerContainer(id);
    }

    JMSContext client() {
        return factory(queueManager.port()).createContext();
    }

    void send(String queue, String... texts) {
        try (JMSContext context = factory(queueManager.port()).createContext(JMSContext.SESSION_TRANSACTED)) {
            Stream.of(texts).forEach(text -> context.createProducer().send(context.createQueue(queue), text));
            context.commit();
        }
    }

    /** Includes messages whose put or get is not committed. */
    QueueView queue(String name) {
        return queueManager.queue(name);
    }

    int depth(String queue) {
        return queue(queue).depth();
    }

    /** Waits until the queue is empty, and returns what the other one then holds. */
    List<String> onceEmpty(String queue, String other) throws JMSException {
        // a commit reaches one queue after the other
        await().until(() -> queue(queue).isSettledAt(0) && queue(other).isSettledAt(depth(other)));
        try (JMSContext context = client()) {
            return browse(context, other);
        }
    }

    static List<String> browse(JMSContext context, String queue) throws JMSException {
        try (QueueBrowser browser = context.createBrowser(context.createQueue(queue))) {
            List<String> texts = new ArrayList<>();
            for (Enumeration<?> all = browser.getEnumeration(); all.hasMoreElements();) {
                texts.add(((Message) all.nextElement()).getBody(String.class));
            }
            return texts;
        }
    }

    List<String> logged(String id) {
        return log.lines().stream().filter(line -> line.startsWith(id)).toList();
    }

    @Override
    public void close() {
        if (application != null) {
            application.close();
        }
        queueManager.close();
        log.close();
    }
}
