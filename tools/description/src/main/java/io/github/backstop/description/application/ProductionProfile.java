// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import io.github.backstop.description.rules.AdapterVerdict;
import io.github.backstop.port.rules.ImpliedOrder;
import io.github.backstop.port.rules.SettingsDecision;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** What the migration knows of the adapter's {@code profile=production}. */
public final class ProductionProfile {
    public static final String NAME = "production";

    private static final Pattern LIMITS = Pattern.compile("(?i)maximumRetries|maxSequentialDeliveryFailures"
            + "|backoutThreshold|recovery(Retries|Interval)|reconnectionRetry(Count|Interval)");

    private ProductionProfile() { }

    /** Returns why the adapter would run a port with this activation specification without the profile's retryFor. */
    public static Optional<String> withoutRetryFor(Map<String, String> activation) {
        return decide(Map.of(), activation).map(port -> port.settings().leftOut().get("retryFor"));
    }

    /** Returns what a poison message will cost a port that waits as a whole, and the remedy. */
    public static Optional<String> impliedOrder(Map<String, String> settings, Map<String, String> activation) {
        return decide(settings, activation).flatMap(port -> ImpliedOrder.of(port.mode()))
                .map(order -> order.cost() + "; " + order.remedy());
    }

    private static Optional<SettingsDecision> decide(Map<String, String> settings, Map<String, String> activation) {
        Map<String, String> port = new HashMap<>(activation);
        port.putAll(settings);
        port.put("profile", NAME);
        return AdapterVerdict.decide(port);
    }

    /** The profile changes only defaults, so a limit that is carried over would stop the port as before. */
    public static boolean isOverriddenBy(String property) {
        return LIMITS.matcher(property).matches();
    }
}
