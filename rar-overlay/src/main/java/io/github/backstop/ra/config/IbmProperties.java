// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import io.github.backstop.common.property.AllowedValues;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyTable;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Properties of IBM's adapter that mean nothing here: accepted and checked, so that a configuration can be taken over
 * as it is, and named in the log with the reason.
 */
public final class IbmProperties {
    private static final String MIGRATION = "it applies only to IBM's migration mode (providerVersion 6)";
    private static final String ON_DESTINATION = "it is set on a Queue or Topic object";
    private static final String POOLS = "each port opens the connections that it needs";
    private static final String STARTUP = "a failed start is retried by recoveryRetries and recoveryInterval";
    private static final String TRACE = "the system properties com.ibm.msg.client.commonservices.trace.* control the "
            + "client's trace";

    /** Of connection factories and activation specifications. */
    static final PropertyTable CONNECTION = PropertyTable.of(
            number("messageBatchSize", 10, 1, "each message is handed to its session separately"),
            number("rescanInterval", 5_000, 1, MIGRATION).withUnit("milliseconds"),
            number("pollingInterval", 5_000, 1, MIGRATION).withUnit("milliseconds"),
            choice("messageSelection", "the queue manager evaluates selectors", "CLIENT", "BROKER"),
            choice("readAheadAllowed", ON_DESTINATION, "DESTINATION", "ENABLED", "DISABLED"),
            text("putAsyncAllowed", "", ON_DESTINATION),
            text("brokerPubQueue", "", "it is set on a Topic object"),
            text("brokerCCSubQueue", "SYSTEM.JMS.ND.CC.SUBSCRIBER.QUEUE", MIGRATION),
            text("brokerControlQueue", "SYSTEM.BROKER.CONTROL.QUEUE", MIGRATION),
            text("brokerQueueManager", "", MIGRATION),
            text("brokerSubQueue", "", MIGRATION),
            text("brokerVersion", "", MIGRATION),
            text("cleanupInterval", "", MIGRATION),
            text("cleanupLevel", "", MIGRATION),
            text("pubAckInterval", "", MIGRATION),
            text("statusRefreshInterval", "", MIGRATION),
            text("subscriptionStore", "", MIGRATION),
            flag("sparseSubscriptions", MIGRATION));

    static final PropertyTable ACTIVATION_ONLY = PropertyTable.of(
            choice("readAheadClosePolicy", "a port gets each message when it delivers it", "ALL", "CURRENT"),
            text("brokerCCDurSubQueue", "SYSTEM.JMS.D.CC.SUBSCRIBER.QUEUE", MIGRATION),
            text("brokerDurSubQueue", "", MIGRATION),
            flag("dynamicallyBalanced", "a port stays with its queue manager until the connection ends"));

    /** Of the activation specification. */
    public static final PropertyTable ACTIVATION = CONNECTION.and(ACTIVATION_ONLY);

    /** Of the resource adapter. */
    public static final PropertyTable ADAPTER = PropertyTable.of(
            number("maxConnections", 50, 1, POOLS),
            number("connectionConcurrency", 1, 1, POOLS),
            number("startupRetryCount", 0, 0, STARTUP),
            number("startupRetryInterval", 30_000, 0, STARTUP).withUnit("milliseconds"),
            flag("supportMQExtensions", "the connection factories offer only the Jakarta Messaging interfaces"),
            text("nativeLibraryPath", "", "IBM's client finds its native library on java.library.path"),
            flag("traceEnabled", TRACE),
            text("traceLevel", "", TRACE),
            flag("logWriterEnabled", TRACE));

    private IbmProperties() { }

    private static PropertyDefinition<Boolean> flag(String name, String why) {
        return unused(PropertyDefinition.of(name, Boolean.class, false, "Accepted, without effect."), why);
    }

    private static PropertyDefinition<Integer> number(String name, int usual, int least, String why) {
        return unused(PropertyDefinition.of(name, Integer.class, usual, "Accepted, without effect.")
                .withAllowed(AllowedValues.range(least, Integer.MAX_VALUE)), why);
    }

    private static PropertyDefinition<String> text(String name, String usual, String why) {
        return unused(PropertyDefinition.of(name, String.class, usual, "Accepted, without effect."), why);
    }

    private static PropertyDefinition<String> choice(String name, String why, String... values) {
        return unused(PropertyDefinition.of(name, String.class, values[0], "Accepted, without effect.")
                .withAllowed(new AllowedValues<>(value -> Arrays.stream(values).anyMatch(value::equalsIgnoreCase),
                        Arrays.stream(values).collect(Collectors.joining(" or ")))), why);
    }

    /** The reason is the interaction: the log names it. */
    private static <T> PropertyDefinition<T> unused(PropertyDefinition<T> property, String why) {
        return property.withInteraction("Why: " + why + ".");
    }
}
