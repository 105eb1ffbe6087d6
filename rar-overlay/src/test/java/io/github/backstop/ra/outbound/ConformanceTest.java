// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.ra.config.RaXml;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.resource.Referenceable;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The requirements that are lists, and the page that maps requirements to tests. */
class ConformanceTest extends OutboundFixture {
    private static final Pattern RESTRICTED = Pattern.compile("[gs]etMessageListener|run|create.*ConnectionConsumer"
            + "|setClientID|stop|setExceptionListener|createContext");

    @Test
    void everyRestrictedMethodThrows() throws Exception {
        Connection connection = factory.createConnection();
        Session session = connection.createSession();
        JMSContext context = factory.createContext();
        Queue queue = session.createQueue("OUT");
        Map<Class<?>, Object> objects = Map.of(Connection.class, connection, Session.class, session,
                MessageConsumer.class, session.createConsumer(queue), MessageProducer.class,
                session.createProducer(queue), JMSContext.class, context, JMSConsumer.class,
                context.createConsumer(queue), JMSProducer.class, context.createProducer());
        List<Method> restricted = objects.keySet().stream().flatMap(type -> Stream.of(type.getMethods()))
                .filter(method -> RESTRICTED.matcher(method.getName()).matches()
                        || List.of(method.getParameterTypes()).contains(CompletionListener.class)).toList();
        assertThat(restricted).hasSize(23).allSatisfy(method -> {
            Object[] defaults = Stream.of(method.getParameterTypes())
                    .map(type -> type != CompletionListener.class ? Array.get(Array.newInstance(type, 1), 0)
                            : Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                                    (self, called, arguments) -> null)).toArray();
            assertThatThrownBy(() -> method.invoke(objects.get(method.getDeclaringClass()), defaults)).cause()
                    .isInstanceOfAny(IllegalStateException.class, IllegalStateRuntimeException.class);
        });
    }

    @Test
    void eachConnectionDefinitionCreatesWhatItDeclares() throws Exception {
        for (int i = 0; i < 3; i++) {
            BackstopConnectionFactory created = container.deploy((BackstopManagedConnectionFactory)
                    declared("managedconnectionfactory-class", i).getConstructor().newInstance());
            assertThat(created).isExactlyInstanceOf(declared("connectionfactory-impl-class", i))
                    .isInstanceOf(declared("connectionfactory-interface", i))
                    .isInstanceOf(Serializable.class).isInstanceOf(Referenceable.class);
            assertThat(created.createConnection()).isExactlyInstanceOf(declared("connection-impl-class", i))
                    .isInstanceOf(declared("connection-interface", i));
        }
    }

    private static Class<?> declared(String element, int index) throws ClassNotFoundException {
        return Class.forName(Pattern.compile("<" + element + ">([^<]+)").matcher(RaXml.text("1")).results().toList()
                .get(index).group(1));
    }

    @Test
    void theConformancePageNamesTestsThatExist() throws Exception {
        List<MatchResult> tests = Pattern.compile("`(\\w+Test)\\.(\\w+)`")
                .matcher(Files.readString(Path.of("../rar-overlay/src/test/conformance/outbound.md")))
                .results().toList();
        assertThat(tests).isNotEmpty();
        for (MatchResult test : tests) {
            assertThat(Class.forName(getClass().getPackageName() + "." + test.group(1)).getDeclaredMethods())
                    .extracting(Method::getName).contains(test.group(2));
        }
    }
}
