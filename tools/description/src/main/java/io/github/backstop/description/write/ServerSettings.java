// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.plan.PoolPlan;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What each new server needs besides the migrated resources. */
public final class ServerSettings {

    private ServerSettings() { }

    /** Returns whether queues and topics must be objects of IBM's classes. */
    public static boolean castsDestinations(Installation plan) {
        return plan.applications().stream().anyMatch(application -> application.contents().apis().usesMqDestinations());
    }

    /** Payara finds a port's transactions only through an XA pool, which a factory without XA does not give it. */
    public static Stream<PoolPlan> recoveryPools(Installation plan) {
        Set<String> ofPorts = plan.ports().stream().map(port -> port.lookups().get("connectionFactoryLookup"))
                .collect(Collectors.toSet());
        return plan.pools().stream().filter(pool -> !pool.xa() && ofPorts.contains(pool.jndiName())).map(pool -> {
            Map<String, String> properties = new LinkedHashMap<>(pool.properties());
            properties.remove("clientId"); // only one connection may have it
            return new PoolPlan("recovery/" + JndiNames.allowedOn(TargetServer.PAYARA, pool.jndiName()), true, "2",
                    properties, pool.type(), pool.secrets(),
                    "recovery_" + pool.name());
        });
    }

    /**
     * Liberty's pool grows too slowly for ports that keep their threads, and for many applications that start CDI at
     * once. Returns nothing if there are neither, or if the input sizes the pool itself.
     */
    public static Optional<String> coreThreads(Installation plan) {
        boolean keepThreads = plan.ports().stream().anyMatch(port -> port.activation().containsKey("nonASFTimeout")
                || port.settings().containsKey("messageRetention"));
        // A variable's value is not known here.
        long threads = plan.ports().stream().map(port -> port.settings().getOrDefault("maximumSessions", "1").strip())
                .mapToLong(sessions -> (sessions.contains("${") ? 1 : Long.parseLong(sessions)) + 1).sum();
        boolean cdi = plan.origin().liberty().features().stream().anyMatch(feature -> feature.matches("(?i)cdi.*"))
                || plan.applications().stream().anyMatch(one -> one.contents().apis().uses("inject\\..*").isPresent());
        long starting = cdi && plan.applications().size() > 2 ? 2L * plan.applications().size() : 0;
        boolean sized = plan.origin().liberty().elements().stream().anyMatch(element ->
                element.name().equals("executor") && element.attributes().containsKey("coreThreads"));
        return (keepThreads || starting > 0) && !sized ? Optional.of(String.valueOf(threads + starting + 4))
                : Optional.empty();
    }
}
