// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.ListenerPortSettings;
import io.github.backstop.ra.server.Ports;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** WildFly leaves the object in JNDI as it was at boot, and shows what is saved only in its management model. */
class WildFlyApplyTest extends AdministeredPort {
    private static final String OF_PAYARA = "com.sun.aas.instanceRoot";
    private static final String OF_WILDFLY = "jboss.server.data.dir";
    private static final String OBJECT = "jboss.as:subsystem=resource-adapters,resource-adapter=backstop,"
            + "admin-objects=Port";

    private final MBeanServer jmx = ManagementFactory.getPlatformMBeanServer();
    private final List<ObjectName> model = new ArrayList<>();
    private String payara;

    public interface AdminObject {
        String getclassName();

        String getjndiName();

        Boolean getenabled();
    }

    public interface Property {
        String getvalue();
    }

    private record Saved(String getclassName, String getjndiName, Boolean getenabled) implements AdminObject { }

    @BeforeEach
    void beWildFly(@TempDir Path data) {
        payara = System.clearProperty(OF_PAYARA);
        System.setProperty(OF_WILDFLY, data.toString());
    }

    @AfterEach
    void endWildFly() throws JMException {
        clearModel();
        System.clearProperty(OF_WILDFLY);
        if (payara != null) {
            System.setProperty(OF_PAYARA, payara);
        }
    }

    private void clearModel() throws JMException {
        while (!model.isEmpty()) {
            jmx.unregisterMBean(model.remove(0));
        }
    }

    private void saveInModel(String jndiName, String... pairs) throws JMException {
        clearModel();
        register(OBJECT, new StandardMBean(new Saved(ListenerPortSettings.class.getName(), jndiName, true),
                AdminObject.class));
        for (String pair : pairs) {
            String[] parts = pair.split("=", 2);
            register(OBJECT + ",config-properties=" + parts[0],
                    new StandardMBean((Property) () -> parts[1], Property.class));
        }
    }

    private void register(String name, Object bean) throws JMException {
        model.add(jmx.registerMBean(bean, new ObjectName(name)).getObjectName());
    }

    @Test
    void applyTakesChangedAddedAndRemovedProperties() throws Exception {
        start(Source.QUEUE, 0, "maximumRetries=3 description=old");
        assertThatThrownBy(this::apply, "without the model").hasMessageContainingAll("Nothing was changed", "reload");

        saveInModel("java:/lp/port", "MaximumRetries=4", "recoveryInterval=7", "keepOrder= ");

        assertThat(apply()).contains("maximumRetries", "recoveryInterval", "description");
        assertThat(sentence()).contains("after 4 deliveries");
        assertThat(apply()).contains("no saved change");
    }

    @Test
    void anInvalidValueOrAMisspeltNameIsRefusedAndThePortGoesOn() throws Exception {
        start(Source.QUEUE, 0, "maximumRetries=3");

        saveInModel("java:/lp/port", "maximumRetries=many");
        assertThatThrownBy(this::apply).hasMessageContaining("maximumRetries=many is invalid");
        saveInModel("java:/lp/port", "retryFro=sesame");
        assertThatThrownBy(this::apply).hasMessageContainingAll("did you mean retryFor?", "will not start the adapter")
                .hasMessageNotContaining("sesame");

        assertThat(isStarted()).isTrue();
        assertThat(sentence()).contains("after 3 deliveries");
    }

    @Test
    void aNewPortRunsBeforeItIsBoundInJndi() throws Exception {
        saveInModel("java:/lp/new", "listenerPort=NEW", "queueName=Q1", "maximumRetries=2");
        BackstopActivationSpec spec = new BackstopActivationSpec();
        spec.setListenerPortJndi("lp/new");
        spec.setResourceAdapter(site.adapter());

        site.adapter().endpointActivation(bean, spec);

        port = Ports.awaitState("NEW", "STARTED");
        awaitStarted();
        assertThat(sentence()).contains("after 2 deliveries");
        site.adapter().endpointDeactivation(bean, spec);
    }
}
