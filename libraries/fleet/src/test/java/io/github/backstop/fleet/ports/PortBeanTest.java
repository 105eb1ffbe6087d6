// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.PoisonExplanation;
import java.io.File;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.lang.reflect.UndeclaredThrowableException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;

class PortBeanTest {
    private final MBeanServer jmx = MBeanServerFactory.newMBeanServer();
    private final ListenerPortMXBean port = PortBean.PORT.proxy(jmx, "orders");

    @Test
    void theBatchedReadsNameOnlyDeclaredAttributes() throws JMException {
        register(ListenerPortMXBean.class, (self, method, arguments) -> null);

        assertThat(jmx.getMBeanInfo(PortBean.PORT.name("orders")).getAttributes())
                .extracting(MBeanAttributeInfo::getName).contains(PortAttributes.NAMES)
                .contains(PortAttributes.WAITING).contains(PortAttributes.QUEUES);
    }

    @Test
    void aPortWithItsOwnCopyOfEveryClassIsCalled() throws Exception {
        URL[] classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(PortBeanTest::url).toArray(URL[]::new);
        try (URLClassLoader adapter = new URLClassLoader(classes, ClassLoader.getPlatformClassLoader())) {
            Object explanation = adapter.loadClass(PoisonExplanation.class.getName()).getMethod("of", Map.class)
                    .invoke(null, Map.of());
            register(adapter.loadClass(ListenerPortMXBean.class.getName()), (self, method, arguments) -> explanation);

            assertThat(explanation).isNotInstanceOf(PoisonExplanation.class);
            assertThat(port.explainWith(Map.of()).getFindings()).isNotEmpty()
                    .isEqualTo(PoisonExplanation.of(Map.of()).getFindings());
        }
    }

    @Test
    void aMissingPortARefusalAndAnErrorAreToldApart() throws JMException {
        assertThatThrownBy(() -> port.stop("olga")).isInstanceOf(NoSuchPortException.class).hasMessage("orders");
        register(ListenerPortMXBean.class, (self, method, arguments) -> {
            throw method.getName().equals("stop") ? new IllegalArgumentException("no") : new NoClassDefFoundError();
        });

        assertThatThrownBy(() -> port.stop("olga")).isInstanceOf(PortRefusedException.class).hasMessage("no");
        assertThatThrownBy(() -> port.start("olga")).isInstanceOf(UndeclaredThrowableException.class)
                .hasRootCauseInstanceOf(NoClassDefFoundError.class);
    }

    private <T> void register(Class<T> declaration, InvocationHandler answers) throws JMException {
        T bean = declaration.cast(
                Proxy.newProxyInstance(declaration.getClassLoader(), new Class<?>[] {declaration}, answers));
        jmx.registerMBean(new StandardMBean(bean, declaration, true), PortBean.PORT.name("orders"));
    }

    private static URL url(String file) {
        try {
            return Path.of(file).toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
