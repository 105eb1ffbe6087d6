// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.ports;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;

/** Samples the ports' counters every {@link PortActivity#PERIOD}. It reads memory only, never a queue manager. */
@Singleton
@Startup
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ActivitySampler {

    @Inject
    private PortActivity activity;

    @PostConstruct
    void begin() {
        activity.begin();
    }

    @Schedule(hour = "*", minute = "*", second = "*/15", persistent = false, info = "Backstop: port activity")
    public void sample() {
        activity.sample(Instant.now());
    }
}
