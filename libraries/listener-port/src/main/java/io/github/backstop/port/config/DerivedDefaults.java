// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.config;

import io.github.backstop.common.property.PropertyValues;
import io.github.backstop.common.property.SettingSource;
import java.util.Set;

/** The defaults that follow from {@code profile} and {@code retryFor}. They never replace a value that was set. */
final class DerivedDefaults {

    /** Far above any useful threshold. Without one, it ends what would be an endless loop on a port that looks well. */
    private static final int LAST_RESORT = 100;

    private DerivedDefaults() { }

    /** @param leftOut names of the profile's values that cannot apply to the port */
    static PropertyValues apply(PropertyValues given, Set<String> leftOut) {
        PropertyValues values = given.get(PortProperties.PROFILE) == Profile.PRODUCTION ? production(given, leftOut)
                : given;
        return values.get(PortProperties.RETRY_FOR) == 0 ? values : retrying(values);
    }

    private static PropertyValues production(PropertyValues given, Set<String> leftOut) {
        SettingSource source = SettingSource.PROFILE;
        PropertyValues values = given.withDefault(PortProperties.RECOVERY_RETRIES, Integer.MAX_VALUE, source)
                .withDefault(PortProperties.RECOVERY_INTERVAL, 5, source)
                .withDefault(PortProperties.STATE_RETENTION, StateRetention.OPERATOR, source)
                .withDefault(PortProperties.RETRY_FOR, leftOut.contains(PortProperties.RETRY_FOR.name()) ? 0 : 900,
                        source);
        return values.get(PortProperties.RETRY_FOR) > 0 ? values
                : values.withDefault(PortProperties.MAXIMUM_RETRIES, LAST_RESORT, source).withDefault(
                        PortProperties.OUTAGE_DETECTION, !leftOut.contains(PortProperties.OUTAGE_DETECTION.name()),
                        source);
    }

    private static PropertyValues retrying(PropertyValues given) {
        SettingSource source = SettingSource.DEFAULT;
        return given.withDefault(PortProperties.OUTAGE_DETECTION, true, source)
                .withDefault(PortProperties.MAXIMUM_RETRIES, -1, source)
                .withDefault(PortProperties.KEEP_ORDER, given.get(PortProperties.MAXIMUM_SESSIONS) == 1, source)
                .withDefault(PortProperties.REDELIVERY_DELAY, 1000, source)
                .withDefault(PortProperties.REDELIVERY_DELAY_MULTIPLIER, 2.0, source)
                .withDefault(PortProperties.MAXIMUM_REDELIVERY_DELAY,
                        Math.max(60_000, given.get(PortProperties.REDELIVERY_DELAY)), source);
    }
}
