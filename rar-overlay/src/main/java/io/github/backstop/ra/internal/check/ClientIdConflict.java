// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.check;

import io.github.backstop.port.internal.check.Finding;
import io.github.backstop.port.internal.check.Rule;
import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.ra.config.AdapterProperties;
import java.util.Optional;

/** A bean whose clientId yields to that of its connection factory, on which existing subscriptions depend. */
public final class ClientIdConflict {
    private ClientIdConflict() { }

    public static Optional<Finding> of(String subject, ActivationConfig config) {
        String used = config.connection().clientId();
        return config.given(AdapterProperties.CLIENT_ID).map(String::strip).filter(own -> !own.equals(used))
                .map(own -> Rule.CLIENT_ID_OVERRIDDEN.of(subject, "it connects with its connection factory's clientId="
                        + used + ", so a subscription under the bean's clientId=" + own + " is not read",
                        "remove clientId from the bean, or name a factory that has none"));
    }
}
