// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.platform;

import io.github.backstop.port.internal.platform.PrivateName.SeenFrom;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A product whose private names Backstop uses. A server is recognised by a documented system property. */
public enum Product {
    PAYARA("Payara or GlassFish", "com.sun.aas.instanceRoot"),
    WILDFLY("WildFly", "jboss.server.data.dir"),
    LIBERTY("Liberty", "server.output.dir"),
    ACTIVEMQ("ActiveMQ's adapter", ""),
    IBM_CLIENT("IBM's client", "");

    private final String label;
    private final String property;

    Product(String label, String property) {
        this.label = label;
        this.property = property;
    }

    public static Optional<Product> server(Properties system) {
        return Stream.of(PAYARA, WILDFLY, LIBERTY).filter(server -> system.getProperty(server.property) != null)
                .findFirst();
    }

    /**
     * Warns of each name that this product no longer has, and of what is lost with it.
     *
     * @param beside a class whose loader sees those names
     * @return whether it has them all
     */
    public boolean check(SeenFrom seenFrom, Class<?> beside) {
        Map<Loss, String> missing = PrivateName.of(this, seenFrom).stream()
                .filter(name -> !name.resolves(beside.getClassLoader()))
                .collect(Collectors.groupingBy(PrivateName::loss, () -> new EnumMap<>(Loss.class),
                        Collectors.mapping(PrivateName::qualifiedName, Collectors.joining(" or "))));
        missing.forEach((loss, names) -> warn(names, loss));
        return missing.isEmpty();
    }

    public void warnOfBeanName(String unknownForm) {
        warn("bean names of the known form (" + unknownForm + ")", Loss.BEAN_NAMES);
    }

    void warn(String missing, Loss loss) {
        PlatformMessage.NAME_MISSING.log(label, missing, loss.text());
    }

    public void logComplete() {
        PlatformMessage.NAMES_FOUND.log(label);
    }
}
