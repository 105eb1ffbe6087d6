// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.platform;

import io.github.backstop.ra.internal.platform.PrivateName.SeenFrom;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Warns at start of each private name that the server or provider no longer has, and of what is lost with it. */
public final class PlatformCheck {
    private final Optional<Product> server;
    private final AtomicBoolean beanSeen = new AtomicBoolean();
    private volatile boolean namesMissing;

    /** Takes the system properties. On a server that is not recognised it checks nothing. */
    public PlatformCheck(Properties system) {
        server = Product.server(system);
    }

    public void adapterStarts(BootstrapContext context) {
        server.ifPresent(product -> {
            boolean api = check(product, SeenFrom.ADAPTER, PlatformCheck.class);
            boolean connectors = check(product, SeenFrom.CONTEXT, context.getClass());
            namesMissing = !api || !connectors;
        });
    }

    /** The server's EJB container can be seen only once it activates a bean. */
    public void beanActivates(MessageEndpointFactory factory) {
        server.filter(product -> !beanSeen.getAndSet(true)).ifPresent(product -> {
            if (check(product, SeenFrom.ENDPOINT_FACTORY, factory.getClass()) && !namesMissing) {
                PlatformMessage.NAMES_FOUND.log(product.label());
            }
        });
    }

    /** Takes the class of ActiveMQ Classic's adapter. */
    public static void providerStarts(Class<?> adapter) {
        if (check(Product.ACTIVEMQ, SeenFrom.PROVIDER, adapter)) {
            PlatformMessage.NAMES_FOUND.log(Product.ACTIVEMQ.label());
        }
    }

    private static boolean check(Product product, SeenFrom seenFrom, Class<?> beside) {
        Map<Loss, String> missing = PrivateName.of(product, seenFrom).stream()
                .filter(name -> !name.resolves(beside.getClassLoader()))
                .collect(Collectors.groupingBy(PrivateName::loss, () -> new EnumMap<>(Loss.class),
                        Collectors.mapping(PrivateName::qualifiedName, Collectors.joining(" or "))));
        missing.forEach((loss, names) -> PlatformMessage.NAME_MISSING.log(product.label(), names, loss.text()));
        return missing.isEmpty();
    }
}
