// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.port.status.RefusedPorts;
import io.github.backstop.ra.support.AdapterMessage;
import jakarta.resource.spi.ActivationSpec;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Tells the log and the console why a bean has no port. Its name is empty while the server only validates. */
final class RefusedActivations {
    private RefusedActivations() {
    }

    static void refused(String bean, ActivationSpec spec, Sentence reason) {
        String name = bean;
        if (spec instanceof BackstopActivationSpec ours) {
            Map<String, String> values = values(ours);
            name = names(bean, values).findFirst().orElseThrow();
            ports().add(new RefusedPorts.Refusal(name, bean,
                    given(values, "queueName", "destination", "destinationLookup").findFirst().orElse(""),
                    reason.plain()));
        }
        // some servers swallow the exception, and others bury it in their own
        AdapterMessage.REFUSED.log(bean.isEmpty() ? name : bean, reason.whole());
    }

    /** An earlier refusal may have known less of the port, and so have used another of its names. */
    static void accepted(String bean, ActivationSpec spec) {
        RefusedPorts ports = ports();
        if (spec instanceof BackstopActivationSpec ours && !ports.list().isEmpty()) {
            names(bean, values(ours)).forEach(ports::remove);
            names(bean, ours.given()).forEach(ports::remove);
        }
    }

    private static Map<String, String> values(BackstopActivationSpec spec) {
        Map<String, String> values = new HashMap<>(spec.given());
        try {
            values.putAll(AdministeredObjects.found(spec));
        } catch (InvalidPropertyException notFound) {
            // That may be the reason of the refusal.
        }
        return values;
    }

    private static Stream<String> names(String bean, Map<String, String> values) {
        return Stream.of(given(values, "listenerPort"), Stream.of(bean).filter(name -> !name.isBlank()),
                given(values, "listenerPortJndi", "queueName", "destination", "destinationLookup"),
                Stream.of("unnamed")).flatMap(names -> names);
    }

    private static Stream<String> given(Map<String, String> values, String... properties) {
        return Stream.of(properties).map(values::get).filter(value -> value != null && !value.isBlank());
    }

    private static RefusedPorts ports() {
        return new RefusedPorts(ManagementFactory.getPlatformMBeanServer());
    }
}
